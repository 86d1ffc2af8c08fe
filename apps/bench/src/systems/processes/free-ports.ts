import { createServer, type Server } from 'node:net';
import process from 'node:process';

// The ports are below the ephemeral range (from 32768 on Linux), or an outgoing connection could take a member's port during a
// restart.
const lowest = 10_000;
/** The only port in the range to which `fetch` and browsers refuse to connect. */
const blockedPort = 10_080;
const blockSize = 50;
const blocks = 300;

// A port is unused between this call and the start of its member, and during each restart, so probing alone lets two processes choose
// the same one. A process therefore reserves a block by listening on the block's first port, and hands out only the other ports of
// its own blocks. The kernel ends the reservation when the process exits.
const reserved = new Set<number>();
let next = (process.pid % blocks) * blockSize;
let previous: Promise<unknown> = Promise.resolve();

/**
 * Returns loopback ports that are free now, and that no other running process gets from this function. A process gets a port again
 * only after it has tried all others. Rejects if fewer than `count` are free.
 */
export function freePorts(count: number): Promise<number[]> {
  const search = () => findPorts(count);
  const ports = previous.then(search, search);
  previous = ports;
  return ports;
}

async function findPorts(count: number): Promise<number[]> {
  const range = blocks * blockSize;
  const ports: number[] = [];
  for (let tried = 0; ports.length < count; tried++) {
    if (tried === range) throw new Error(`could not find ${count} free ports between ${lowest} and ${lowest + range - 1}`);
    const port = lowest + next;
    const first = port - (next % blockSize);
    next = (next + 1) % range;
    if (port === first) await reserve(first);
    else if (port !== blockedPort && reserved.has(first) && (await isFree(port))) ports.push(port);
  }
  return ports;
}

async function reserve(port: number): Promise<void> {
  const server = await listen(port);
  if (server === undefined) return;
  server.unref();
  reserved.add(port);
}

async function isFree(port: number): Promise<boolean> {
  const server = await listen(port);
  return server !== undefined && new Promise((resolve) => void server.close(() => resolve(true)));
}

function listen(port: number): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy());
  return new Promise((resolve) => {
    server.once('error', () => resolve(undefined));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => resolve(server));
  });
}
