import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { ConnectionOptions } from 'node:tls';
import { ProtocolClient } from '../client/protocol-client.ts';
import type { ConnectRequest, WatchEvent, ConnectResponse } from '../client/protocol-client.ts';
import type { Operation } from '../client/operations.ts';
import type { Result } from '../client/results.ts';

/** The options of {@link connectZooKeeper}. By default `host` is 127.0.0.1, `timeoutMs` is 30 000, and TLS is off. */
export interface ZooKeeperLinkOptions extends Partial<ConnectRequest> {
  readonly host?: string;
  readonly port: number;
  readonly tls?: ConnectionOptions | undefined;
  readonly notified?: (event: WatchEvent) => void;
  /** If false, the link sends no pings, so that its session can expire. Default true. */
  readonly pings?: boolean;
}

/** One connection to one server. It does not reconnect. */
export interface ZooKeeperLink {
  readonly welcome: ConnectResponse;
  /** The underlying protocol client, for callback-style calls and the latest zxid. */
  readonly conversation: ProtocolClient;
  /** Resolves when the connection has ended, with the socket error if there was one. */
  readonly ended: Promise<Error | undefined>;
  /** Sends a request. Never rejects: a lost connection yields a result with the error `connectionLoss`. */
  call(operation: Operation): Promise<Result & { readonly zxid: number }>;
  /** Ends the connection, and leaves the session open. */
  drop(): void;
  /** Ends the session and the connection. */
  close(): Promise<void>;
}

/**
 * Opens one connection to ZooKeeper or to this service. Rejects if the connection ends before the connect response. If the
 * session to resume has expired, it still resolves, with a `welcome.timeoutMs` of 0.
 *
 * @example
 * ```ts
 * const link = await connectZooKeeper({ port: 2181 });
 * const { names } = await link.call({ op: 'getChildren', path: '/' });
 * await link.close();
 * ```
 */
export function connectZooKeeper(options: ZooKeeperLinkOptions): Promise<ZooKeeperLink> {
  return connectWithin(options, undefined);
}

/** Like {@link connectZooKeeper}, but rejects if the server has not answered after `welcomeMs`. */
export function connectWithin(options: ZooKeeperLinkOptions, welcomeMs: number | undefined): Promise<ZooKeeperLink> {
  const { host = '127.0.0.1', port, tls, timeoutMs = 30_000, notified = () => {} } = options;
  const socket = (tls === undefined ? connect(port, host) : connectTls({ ...tls, host, port })).setNoDelay(true);
  // A live server answers pings, so a whole session timeout without data means that it is gone.
  if (options.pings !== false)
    socket.setTimeout(timeoutMs, () => socket.destroy(new Error('the server sent nothing for a whole session timeout')));
  const giveUp = (): void =>
    void socket.destroy(Object.assign(new Error(`no answer within ${welcomeMs} ms`), { code: 'ETIMEDOUT' }));
  const silence = welcomeMs === undefined ? undefined : setTimeout(giveUp, welcomeMs).unref();
  let failure: Error | undefined;
  socket.on('error', (error) => (failure = error));
  const ended = new Promise<Error | undefined>((resolve) => socket.once('close', () => resolve(failure)));
  return new Promise((resolve, reject) => {
    const call: ZooKeeperLink['call'] = (operation) =>
      new Promise((done) => conversation.call(operation, (result, zxid) => done({ ...result, zxid })));
    const close = async (): Promise<void> => {
      await call({ op: 'closeSession' });
      socket.destroy();
    };
    const welcomed = (welcome: ConnectResponse): void => {
      clearTimeout(silence);
      if (options.pings !== false && welcome.timeoutMs > 0) ping(socket, conversation, welcome.timeoutMs);
      resolve({ welcome, conversation, ended, call, close, drop: () => void socket.destroy() });
    };
    const conversation = new ProtocolClient({ send: sender(socket), welcomed, notified }, { ...options, timeoutMs });
    socket.on('data', (chunk: Buffer) => {
      try {
        conversation.received(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length));
      } catch (error) {
        socket.destroy(error as Error);
      }
    });
    socket.once('close', () => {
      conversation.ended();
      reject(failure ?? new Error(`${host}:${port} closed the connection without an answer`));
    });
  });
}

/** Sends the frames of one tick in one write. */
function sender(socket: Socket): (frame: Uint8Array) => void {
  const frames: Uint8Array[] = [];
  const flush = (): void => {
    const bytes = Buffer.concat(frames.splice(0));
    if (socket.writable) socket.write(bytes);
  };
  return (frame) => {
    if (frames.push(frame) === 1) process.nextTick(flush);
  };
}

function ping(socket: Socket, conversation: ProtocolClient, timeoutMs: number): void {
  let isAnswered = true;
  const timer = setInterval(() => {
    // Send no new ping while one is unanswered, because writing would reset the socket's idle timeout.
    if (isAnswered) conversation.call({ op: 'ping' }, () => (isAnswered = true));
    isAnswered = false;
  }, timeoutMs / 3).unref();
  socket.once('close', () => clearInterval(timer));
}
