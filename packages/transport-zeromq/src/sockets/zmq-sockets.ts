import dns from 'node:dns';
import zlib from 'node:zlib';
import type { Crc32 } from '@quorate/interface';
import { resolveWith, type Lookup } from '@quorate/links';
import type { Network } from '../network.ts';
import type { SocketOptions } from './dealer.ts';
import { DialledSocket } from './dialled-socket.ts';
import { openPort } from './open-port.ts';

// Like Node's own sockets, this follows a program that replaces `dns.lookup`.
const lookup: Lookup = (name, options, done) => dns.lookup(name, options, done);

/** ZeroMQ's sockets, timers, random numbers and checksums. Only this folder of the package uses them. */
export function zmqSockets(options: SocketOptions, crc32: Crc32 = zlib.crc32): Network {
  return {
    dial: (address, handlers) => new DialledSocket(address, options, handlers),
    lookup,
    resolve: resolveWith(lookup, process),
    listen: (address, handlers, done) => openPort(address, { options, handlers }, done),
    host: {
      soon: (run) => void setImmediate(run),
      after(delayMs, run) {
        const timer = setTimeout(run, Math.ceil(delayMs));
        return { cancel: () => clearTimeout(timer) };
      },
      monotonicMs: () => performance.now(),
      random: () => Math.random(),
      crc32,
      allocate: (bytes) => Buffer.allocUnsafe(bytes),
    },
  };
}
