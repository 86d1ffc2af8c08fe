import type { GrpcCredentials } from '../../systems/processes/unary-call.ts';
import { FrameSocket } from './frame-socket.ts';
import type { FrameListener } from './frame-socket.ts';
import {
  endStream,
  frameHeadBytes,
  frameType,
  messagePrefixBytes,
  putFrameHead,
  putUint32,
  repeatedHeaders,
  requestHeaders,
  securedHeaders,
  uint32,
} from './http2-frames.ts';
import type { OperationOutcome } from './target.ts';

interface Call {
  readonly path: string;
  readonly request: Uint8Array;
  readonly done: (outcome: OperationOutcome) => void;
  answered: boolean;
}

const streamOffset = 5;

/**
 * A minimal client for unary gRPC calls over one HTTP/2 connection. It must be cheap, or the load generator becomes the
 * bottleneck. It does not decode response headers: a failed call has only headers ("Trailers-Only" in gRPC over HTTP/2), and a
 * successful one has a message.
 */
export class GrpcConnection {
  readonly #socket: FrameSocket;
  readonly #authority: string;
  readonly #isSecure: boolean;
  readonly #credentials: GrpcCredentials | undefined;
  readonly #calls = new Map<number, Call>();
  /** Calls that wait for send window or for a free stream. */
  readonly #waiting: Call[] = [];
  #nextStream = 1;
  /** The path whose headers were last added to the server's HPACK table. */
  #indexedPath = '';
  #closed = false;

  constructor(url: string, credentials?: GrpcCredentials) {
    this.#authority = new URL(url).host;
    this.#isSecure = url.startsWith('https:');
    this.#credentials = credentials;
    const listener: FrameListener = {
      frame: (bytes, start, end) => this.#frame(bytes, start, end),
      read: () => this.#sendWaiting(),
      closed: () => this.#lost(),
    };
    this.#socket = new FrameSocket(url, listener, credentials?.secureContext);
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  /** Sends a request. `done` is called once, asynchronously, and `request` must not change until then. */
  call(path: string, request: Uint8Array, done: (outcome: OperationOutcome) => void): void {
    // The request is never sent on a closed connection, so it has certainly failed.
    if (this.#closed) return void setImmediate(done, 'failed');
    const call = { path, request, done, answered: false };
    if (this.#waiting.length > 0 || !this.#hasRoom(call)) this.#waiting.push(call);
    else this.#send(call);
  }

  close(): void {
    this.#socket.close();
  }

  #send(call: Call): void {
    const { path, request } = call;
    const stream = this.#nextStream;
    this.#nextStream += 2;
    this.#calls.set(stream, call);
    const plain = path === this.#indexedPath ? repeatedHeaders : requestHeaders(path, this.#authority);
    const token = this.#credentials?.token();
    const headers = this.#isSecure || token !== undefined ? securedHeaders(plain, this.#isSecure, token) : plain;
    this.#indexedPath = path;
    const length = messagePrefixBytes + request.length;
    const start = this.#socket.reserve(headers.length + frameHeadBytes + length);
    const { out } = this.#socket;
    out.set(headers, start);
    putUint32(out, start + streamOffset, stream);
    putFrameHead(out, start + headers.length, { type: frameType.data, flags: endStream, stream, length });
    const body = start + headers.length + frameHeadBytes;
    out[body] = 0;
    putUint32(out, body + 1, request.length);
    out.set(request, body + messagePrefixBytes);
    this.#socket.windowBytes -= length;
  }

  #hasRoom({ request }: Call): boolean {
    const { windowBytes, streamWindowBytes, maxStreams } = this.#socket;
    return messagePrefixBytes + request.length <= Math.min(windowBytes, streamWindowBytes) && this.#calls.size < maxStreams;
  }

  #sendWaiting(): void {
    for (let next = this.#waiting[0]; next !== undefined && this.#hasRoom(next); next = this.#waiting[0]) {
      this.#waiting.shift();
      this.#send(next);
    }
  }

  #frame(bytes: Uint8Array, start: number, end: number): void {
    const stream = uint32(bytes, start + streamOffset);
    const call = this.#calls.get(stream);
    if (call === undefined) return;
    const type = bytes[start + 3];
    if (type === frameType.data && end > start + frameHeadBytes) call.answered = true;
    const isLast = (type === frameType.data || type === frameType.headers) && ((bytes[start + 4] ?? 0) & endStream) !== 0;
    if (!isLast && type !== frameType.rstStream) return;
    this.#calls.delete(stream);
    // The status is not decoded, so every error response counts as an unknown outcome.
    call.done(isLast && call.answered ? 'succeeded' : 'unknown');
  }

  #lost(): void {
    this.#closed = true;
    const calls = [...this.#calls.values()];
    this.#calls.clear();
    for (const { done } of calls) done('unknown');
    for (const { done } of this.#waiting.splice(0)) done('failed');
  }
}
