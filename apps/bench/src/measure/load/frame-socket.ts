import { connect, isIP } from 'node:net';
import type { Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { SecureContext } from 'node:tls';
import {
  acknowledge,
  clientPreface,
  frame,
  frameHeadBytes,
  frameType,
  initialWindowBytes,
  putUint32,
  settingId,
  settingIn,
  uint32,
} from './http2-frames.ts';

/** Receives the stream frames of a connection. */
export interface FrameListener {
  /** Called with one frame, including its header, in `bytes[start..end)`. The bytes are valid only during the call. */
  frame(bytes: Uint8Array, start: number, end: number): void;
  /** Called after all frames of one socket read were delivered. Flow-control windows may have grown. */
  read(): void;
  closed(): void;
}

/** The read buffer that all sockets of the process share. */
const readBuffer = Buffer.allocUnsafeSlow(262_144);
const nothing: Uint8Array = Buffer.alloc(0);

/**
 * The client side of an HTTP/2 connection, without stream state. It allocates nothing per frame, and writes once per
 * event loop turn.
 */
export class FrameSocket {
  /** The connection's remaining send window. A caller that sends DATA must subtract its size. */
  windowBytes: number = initialWindowBytes;
  /** The initial send window of each stream. */
  streamWindowBytes: number = initialWindowBytes;
  /** The server's limit on concurrent streams. Exceeding it would close the connection. */
  maxStreams: number = Number.POSITIVE_INFINITY;
  /** The output buffer, which is flushed at the end of this event loop turn. `reserve` may replace it. */
  out: Buffer = Buffer.allocUnsafeSlow(4096);
  readonly #socket: Socket;
  readonly #listener: FrameListener;
  #outBytes = 0;
  #rest = nothing;
  /** Bytes received since the last WINDOW_UPDATE for the connection. */
  #receivedBytes = 0;

  constructor(url: string, listener: FrameListener, secureContext?: SecureContext) {
    const { protocol, hostname, port } = new URL(url);
    const isSecure = protocol === 'https:';
    const host = hostname.replaceAll(/[[\]]/gu, '');
    this.#listener = listener;
    const onread = { buffer: readBuffer, callback: (length: number): boolean => this.#take(length) };
    const options = { host, port: Number(port || (isSecure ? 443 : 80)), onread };
    const tls = { secureContext, ALPNProtocols: ['h2'], ...(isIP(host) === 0 && { servername: host }) };
    this.#socket = (isSecure ? connectTls({ ...options, ...tls }) : connect(options)).setNoDelay(true);
    this.#socket.on('error', () => undefined); // The 'close' event follows, and reports the failure.
    this.#socket.on('close', () => listener.closed());
    this.write(clientPreface());
  }

  /** Reserves `length` bytes in `out`, and returns their offset. */
  reserve(length: number): number {
    const offset = this.#outBytes;
    if (offset === 0) setImmediate(this.#flush);
    this.#outBytes += length;
    if (this.#outBytes > this.out.length) {
      const larger = Buffer.allocUnsafeSlow(2 * this.#outBytes);
      this.out.copy(larger, 0, 0, offset);
      this.out = larger;
    }
    return offset;
  }

  write(bytes: Uint8Array): void {
    const offset = this.reserve(bytes.length);
    this.out.set(bytes, offset);
  }

  /** Sends a WINDOW_UPDATE for a stream, or for the connection if `stream` is 0. */
  widenWindow(stream: number, bytes: number): void {
    const update = new Uint8Array(4);
    putUint32(update, 0, bytes);
    this.write(frame(frameType.windowUpdate, 0, stream, update));
  }

  close(): void {
    this.#socket.destroy();
  }

  readonly #flush = (): void => {
    const bytes = this.out.subarray(0, this.#outBytes);
    this.#outBytes = 0;
    if (!this.#socket.writable) return;
    this.#socket.write(bytes);
    // The socket still references the bytes that the kernel did not accept, so the buffer cannot be reused.
    if (this.#socket.writableLength > 0) this.out = Buffer.allocUnsafeSlow(this.out.length);
  };

  #take(length: number): boolean {
    const bytes = this.#rest.length === 0 ? readBuffer : Buffer.concat([this.#rest, readBuffer.subarray(0, length)]);
    const limit = this.#rest.length + length;
    let start = 0;
    while (start + frameHeadBytes <= limit) {
      const end = start + frameHeadBytes + (uint32(bytes, start) >>> 8);
      if (end > limit) break;
      if (bytes[start + 3] === frameType.data) this.#received(end - start - frameHeadBytes);
      if (uint32(bytes, start + 5) === 0) this.#ofConnection(bytes, start, end);
      else this.#listener.frame(bytes, start, end);
      start = end;
    }
    this.#rest = start === limit ? nothing : Buffer.from(bytes.subarray(start, limit));
    this.#listener.read();
    return true;
  }

  /** Counts received DATA, and replenishes the connection's receive window long before it runs out. */
  #received(bytes: number): void {
    this.#receivedBytes += bytes;
    if (this.#receivedBytes < 2 ** 24) return;
    this.widenWindow(0, this.#receivedBytes);
    this.#receivedBytes = 0;
  }

  #ofConnection(bytes: Uint8Array, start: number, end: number): void {
    const type = bytes[start + 3];
    const isAcknowledgement = ((bytes[start + 4] ?? 0) & acknowledge) !== 0;
    const payload = bytes.subarray(start + frameHeadBytes, end);
    if (type === frameType.windowUpdate) this.windowBytes += uint32(payload, 0);
    else if (type === frameType.goAway) this.#socket.destroySoon();
    else if (type === frameType.ping && !isAcknowledgement) this.write(frame(frameType.ping, acknowledge, 0, payload));
    else if (type === frameType.settings && !isAcknowledgement) {
      this.streamWindowBytes = settingIn(payload, settingId.initialWindowSize) ?? this.streamWindowBytes;
      this.maxStreams = settingIn(payload, settingId.maxConcurrentStreams) ?? this.maxStreams;
      this.write(frame(frameType.settings, acknowledge, 0, nothing));
    }
  }
}
