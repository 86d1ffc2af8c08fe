import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';

// The kernel takes 107 bytes of a socket's path on Linux and 103 on macOS, and Node cuts longer paths off without an error.
const longestAddress = 100;

/** A socket without data. Other processes can connect to it as long as this process lives. */
export interface LivenessSocket {
  close(): void;
}

/**
 * Creates the directory `place` with a socket in it. Every process that can see the socket finds out by connecting whether its owner lives:
 * also from another container, and also while the owner is stopped, because the kernel accepts the connection. Undefined where no socket
 * can be created.
 *
 * A holder removes places that do not answer, and a process that lost its place would pass for dead. So the directory is built under the
 * name of a draft, and gets its own name once the socket listens.
 */
export async function openLivenessSocket(place: string): Promise<LivenessSocket | undefined> {
  const server = net.createServer((socket) => void socket.destroy());
  const draft = hasPipes() ? place : place.replace(/\.(?=[^.]*$)/u, '-');
  const close = (): void => {
    server.close();
    for (const directory of [draft, place]) fs.rmSync(directory, { recursive: true, force: true });
  };
  fs.mkdirSync(draft, { mode: 0o700 });
  let isOpen = false;
  try {
    const listens = await withAddress(draft, (address) => listen(server, address));
    // In some shared folders sockets can be created, but no process can connect to them.
    isOpen = listens === true && (await answers(draft)) && (hasPipes() || (await publish(draft, place)));
  } finally {
    if (!isOpen) close();
  }
  return isOpen ? { close } : undefined;
}

/** True where `name` is that of the draft of a place beside the lock file `lockName`. */
export function isDraft(name: string, lockName: string): boolean {
  return name.startsWith(lockName) && /^-[\da-f]{16}$/u.test(name.slice(lockName.length));
}

/** Returns false where this process stalled for so long that a holder removed the draft, or the socket in it, as a leftover. */
async function publish(draft: string, place: string): Promise<boolean> {
  try {
    fs.chmodSync(socketIn(draft), 0o600);
    fs.renameSync(draft, place);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw error;
  }
  return answers(place);
}

/** True where the process that created `place` lives. */
export async function answers(place: string): Promise<boolean> {
  return (await withAddress(place, connect)) ?? false;
}

/** The socket is called `lock`, because copies of a data directory leave such files out, and most tools cannot copy a socket. */
function socketIn(place: string): string {
  return path.join(place, 'lock');
}

function listen(server: net.Server, address: string): Promise<boolean> {
  return new Promise((resolve) => {
    // Accepting may fail later, for want of descriptors, but then the other process has connected already.
    server.on('error', () => resolve(false));
    server.listen({ path: address, exclusive: true }, () => {
      server.unref();
      resolve(true);
    });
  });
}

// Errors that show a dead owner. The last one occurs when a listener closes while the connection waits for it.
const ofTheDead = new Set(['ECONNREFUSED', 'ENOENT', 'ENOTDIR', 'ENOTSOCK', 'ECONNRESET']);
// Errors that show a living owner: its queue is full, or this process may not connect.
const ofTheLiving = new Set(['EAGAIN', 'EACCES', 'EPERM']);

function connect(address: string): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const socket = net.connect({ path: address });
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', (error: NodeJS.ErrnoException) => {
      const { code = '' } = error;
      if (ofTheDead.has(code)) resolve(false);
      else if (ofTheLiving.has(code)) resolve(true);
      else reject(error);
    });
  });
}

/** On Windows Node uses named pipes instead of sockets. They lie in no directory, and end with their process too. */
function hasPipes(): boolean {
  return process.platform === 'win32';
}

/** Calls `use` with a path to the socket that is short enough for the kernel; undefined where there is none. */
async function withAddress<T>(place: string, use: (address: string) => Promise<T>): Promise<T | undefined> {
  if (hasPipes()) return use(`\\\\.\\pipe\\quorate-${path.basename(place)}`);
  const file = socketIn(place);
  if (Buffer.byteLength(file) <= longestAddress) return use(file);
  if (process.platform !== 'linux') return undefined;
  const parent = fs.openSync(path.dirname(place), 'r');
  try {
    return await use(socketIn(`/proc/self/fd/${parent}/${path.basename(place)}`));
  } finally {
    fs.closeSync(parent);
  }
}
