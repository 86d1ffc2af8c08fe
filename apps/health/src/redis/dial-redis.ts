import { lookup, type LookupAddress } from 'node:dns';
import { connect, type LookupFunction } from 'node:net';
import type { Dial, RedisReply } from '../agent/redis/dial.ts';
import { encodeResp } from '../resp/encode.ts';
import { ReplyParser } from '../resp/parser.ts';

/** The answer to the probes' `INFO` has about 2 KiB, and a line for each database that has keys. */
const maxReplyBytes = 1024 * 1024;

type Resolved = (error: NodeJS.ErrnoException | null, addresses: LookupAddress[]) => void;

/** The lookups in flight. One cannot be cancelled, so with a slow resolver each new dial would queue another. */
const lookups = new Map<string, Set<Resolved>>();

/** Connects to a Redis server over TCP. A host name is resolved at each dial, and all of its addresses are tried. */
export const dialRedis: Dial = ({ host, port }, onClose) => {
  let resolved: Resolved | undefined;
  const resolve: LookupFunction = (_host, _options, done) => joinLookup(host, (resolved = done));
  const socket = connect({ host, port, noDelay: true, autoSelectFamily: true, lookup: resolve });
  const parser = new ReplyParser(maxReplyBytes);
  const waiting: ((reply: RedisReply) => void)[] = [];
  let isOpen = true;
  const close = (reason?: string): void => {
    if (!isOpen) return;
    isOpen = false;
    if (resolved) lookups.get(host)?.delete(resolved);
    socket.destroy();
    if (reason !== undefined) onClose(reason);
  };
  const nextReply = (): RedisReply | undefined => {
    try {
      return isOpen ? parser.next() : undefined;
    } catch (error) {
      close(`its answer is malformed: ${(error as Error).message}`);
      return undefined;
    }
  };
  let ip: string | undefined;
  socket.once('lookup', (_error, address) => (ip = address));
  socket.once('connect', () => (ip = socket.remoteAddress));
  socket.on('data', (chunk: Buffer) => {
    parser.push(chunk);
    for (let reply = nextReply(); reply !== undefined; reply = nextReply()) {
      const done = waiting.shift();
      if (done) done(reply);
      else close('it sent more answers than there were questions');
    }
  });
  socket.on('error', (error: NodeJS.ErrnoException) => close(error.code ?? error.message));
  socket.on('close', () => close('it closed the connection'));
  return {
    send(command, done) {
      if (!isOpen) return;
      waiting.push(done);
      // The commands of a transaction leave in one packet, so that a server that wakes reads them together.
      socket.cork();
      socket.write(encodeResp(command));
      process.nextTick(() => socket.uncork());
    },
    close: () => close(),
    get ip() {
      return ip;
    },
  };
};

function joinLookup(host: string, done: Resolved): void {
  const inFlight = lookups.get(host);
  if (inFlight) return void inFlight.add(done);
  const waiters = new Set([done]);
  lookups.set(host, waiters);
  lookup(host, { all: true }, (error, addresses) => {
    lookups.delete(host);
    for (const waiter of waiters) waiter(error, addresses);
  });
}
