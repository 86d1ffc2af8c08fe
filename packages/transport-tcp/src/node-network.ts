import { Buffer } from 'node:buffer';
import dns from 'node:dns';
import { createConnection, createServer, type Server, type Socket as NodeSocket } from 'node:net';
import { TLSSocket } from 'node:tls';
import zlib from 'node:zlib';
import type { Crc32, TransportFailure } from '@quorate/interface';
import { formatTcpUrl, listenFailure, resolveWith, type Listener, type Lookup, type TcpAddress } from '@quorate/links';
import { dialOptions } from './dial-options.ts';
import { freeChunk, prepareFreeing } from './free-chunk.ts';
import type { Network, Socket, SocketHandlers } from './network.ts';
import { acceptTls, type AcceptTlsOptions } from './tls/accept-tls.ts';
import type { Certificates } from './tls/certificates.ts';
import { credentialsOf, dialTls, tlsProblemOf } from './tls/secure-socket.ts';

// How long a graceful close may take before the socket is destroyed.
const lingerMs = 1_000;
const noBytes = new Uint8Array(0);
// Like Node's own sockets, this follows a program that replaces `dns.lookup`.
const lookup: Lookup = (name, options, done) => dns.lookup(name, options, done);

/** Node's sockets, timers, random numbers and checksums. With `tls`, all connections are encrypted. */
export function nodeNetwork(tls?: Omit<AcceptTlsOptions, 'trouble'>, crc32: Crc32 = zlib.crc32): Network {
  return {
    dial(address, handlers) {
      const socket =
        tls === undefined ? createConnection({ ...dialOptions(address), noDelay: true }) : dialTls(address, tls.certificates);
      socket.once(tls === undefined ? 'connect' : 'secureConnect', () => handlers.opened());
      return wrap(socket, formatTcpUrl(address), () => handlers, tls?.certificates);
    },
    lookup,
    resolve: resolveWith(lookup, process),
    listen(address, accept, done, trouble) {
      const server = createServer({ noDelay: true }, (socket) => {
        wrap(socket, `${socket.remoteAddress ?? 'unknown'}:${socket.remotePort ?? 0}`, accept, tls?.certificates);
      });
      if (tls !== undefined) {
        tls.certificates.trouble = trouble;
        acceptTls(server, { ...tls, trouble });
      }
      listen(server, address, done);
    },
    host: {
      soon: (run) => void setImmediate(run),
      after(delayMs, run) {
        const timer = setTimeout(run, Math.ceil(delayMs));
        return { cancel: () => clearTimeout(timer) };
      },
      monotonicMs: performance.now.bind(performance),
      random: () => Math.random(),
      crc32,
      allocate: (bytes) => Buffer.allocUnsafe(bytes),
    },
  };
}

function listen(server: Server, address: TcpAddress, done: (result: Listener | TransportFailure) => void): void {
  server.once('error', (error: NodeJS.ErrnoException) => done(listenFailure(address, error)));
  // Without `exclusive`, the workers of `node:cluster` would share the port, and several members would answer at one address.
  server.listen({ host: address.host, port: address.port, exclusive: true }, () => {
    server.removeAllListeners('error');
    // A later accept may fail when file descriptors run out. The port stays open, and the next accept may succeed.
    server.on('error', () => {});
    done({ address: { host: address.host, port: portOf(server) }, close: (closed) => void server.close(() => closed()) });
  });
}

function portOf(server: Server): number {
  const bound = server.address();
  return bound !== null && typeof bound === 'object' ? bound.port : 0;
}

function wrap(
  socket: NodeSocket,
  remote: string,
  handlersOf: (wrapped: Socket) => SocketHandlers,
  certificates?: Certificates,
): Socket {
  prepareFreeing();
  let failure = '';
  let tlsProblem: string | undefined;
  // A callback costs a tick, so a write gets none while the kernel accepts the bytes at once.
  let isSlow = true;
  const written = (): void => {
    if (socket.writableLength === 0) handlers.written();
  };
  const wrapped: Socket = {
    remote,
    credentials: () =>
      certificates !== undefined && socket instanceof TLSSocket ? credentialsOf(socket, certificates) : undefined,
    pendingBytes: () => socket.writableLength,
    write(chunks, isAwaited = false) {
      const done = isAwaited || isSlow ? written : undefined;
      const last = chunks.length - 1;
      if (last > 0) socket.cork();
      for (let i = 0; i < last; i++) socket.write(chunks[i] as Uint8Array);
      socket.write(chunks[last] as Uint8Array, done);
      if (last > 0) socket.uncork();
      isSlow = socket.writableLength > 0;
      if (isSlow && done === undefined) socket.write(noBytes, written);
    },
    release: freeChunk,
    end() {
      socket.end();
      setTimeout(() => socket.destroy(), lingerMs).unref();
    },
    destroy: () => void socket.destroy(),
  };
  const handlers = handlersOf(wrapped);
  // Converts the Buffer to a plain Uint8Array: `slice` of a Buffer would not copy.
  onData(socket, (chunk) => handlers.data(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length)));
  socket.on('error', (error: NodeJS.ErrnoException) => {
    failure = error.code ?? error.message;
    if (socket instanceof TLSSocket) tlsProblem ??= tlsProblemOf(error);
    // Node leaves the socket open after a TLS alert.
    socket.destroy();
  });
  socket.once('close', () => handlers.closed(failure, tlsProblem));
  return wrapped;
}

/** Takes each chunk as the socket pushes it, because the stream would spend a tick on reading ahead. A link never pauses its socket. */
function onData(socket: NodeSocket, receive: (chunk: Buffer) => void): void {
  const push = socket.on('data', receive).push.bind(socket);
  socket.push = (chunk: Buffer | null) => {
    // Bytes that arrived with a TLS handshake may still be in the stream, and must not be overtaken.
    if (chunk === null || socket.readableLength > 0) return push(chunk);
    receive(chunk);
    return true;
  };
}
