import { constants, type ServerHttp2Stream } from 'node:http2';
import { Readable } from 'node:stream';
import type { Http2Connection, RequestListener } from '@quorate/http2-server';
import type { WireHeaders, WireStream } from '../wire.ts';

/**
 * Chunks up to this size are concatenated, which is cheaper than writing each. Longer ones are not copied, so streams can share
 * them.
 */
const maxCopyBytes = 16_384;
const noBytes = Buffer.alloc(0);
// `sendDate: false` saves the formatting of a header that no gRPC client reads.
const withTrailers = { waitForTrailers: true, sendDate: false } as const;
const withoutBody = { endStream: true, sendDate: false } as const;

/** Adapts a `node:http2` stream to the interface of `@quorate/http2-server`. */
export class NodeHttp2Stream implements WireStream {
  readonly connection: Http2Connection;
  unsentBytes = 0;
  private readonly stream: ServerHttp2Stream;
  private listener: RequestListener | undefined;
  private unsentHeaders: WireHeaders | undefined;
  private output: Uint8Array[] = [];
  private isEnded = false;
  private isHeld = false;

  constructor(connection: Http2Connection, stream: ServerHttp2Stream) {
    this.connection = connection;
    this.stream = stream;
    stream.on('error', ignore);
  }

  get isClosed(): boolean {
    return this.stream.destroyed || this.stream.closed;
  }

  listen(listener: RequestListener | undefined): void {
    const { stream } = this;
    if (listener === undefined) return void stream.resume();
    this.listener = listener;
    stream.on('data', (chunk: Buffer) => this.listener?.data?.(chunk, 0, chunk.length));
    stream.on('end', () => this.listener?.end?.(undefined));
    // Destroy a reset stream explicitly, because Node would report its end only after all its bytes have been read.
    stream.on('aborted', () => stream.destroy());
    stream.on('close', () => {
      this.listener = undefined;
      listener.closed?.();
    });
  }

  // Node must know whether a body follows when it sends the headers, so they are held until the next `write` or `end`.
  respond(headers: WireHeaders): void {
    this.unsentHeaders = headers;
  }

  write(bytes: Uint8Array): void {
    if (this.isEnded || this.isClosed || bytes.length === 0) return;
    if (this.output.length === 0) queueMicrotask(() => this.flush());
    this.output.push(bytes);
    this.unsentBytes += bytes.length;
  }

  end(trailers?: WireHeaders): void {
    const { stream, unsentHeaders } = this;
    if (this.isEnded || this.isClosed) return;
    this.isEnded = true;
    if (unsentHeaders !== undefined && trailers === undefined && this.output.length === 0) {
      this.unsentHeaders = undefined;
      stream.respond(unsentHeaders.fields, withoutBody);
      this.stopRequest();
      return;
    }
    this.flush();
    stream.on('wantTrailers', () => {
      stream.sendTrailers(trailers?.fields ?? {});
      this.stopRequest();
    });
    stream.end();
  }

  /** Tells the client to stop sending its request, which HTTP/2 allows once the response is complete. */
  private stopRequest(): void {
    const { stream } = this;
    // Node sends the last headers in the next turn, and an earlier reset would discard them.
    if (!stream.readableEnded) setImmediate(() => setImmediate(() => stream.close(constants.NGHTTP2_NO_ERROR)));
  }

  reset(): void {
    // `close` would wait for the client to read the buffered bytes. `destroy` with an error sends INTERNAL_ERROR immediately.
    this.stream.destroy(new Error('the stream is reset'));
  }

  holdWindow(): void {
    if (this.isHeld) return;
    this.isHeld = true;
    const { stream } = this;
    // Do not pause the stream: Node would buffer up to a whole window outside our limits, in chunks that pin the socket's
    // buffers. Instead, override `push` to pass the chunks to the listener and return false, which stops Node from granting more
    // window.
    stream.push = (chunk: Buffer | null): boolean => {
      // The end of the stream, and chunks that must stay behind those that Node still buffers, take the normal path.
      if (chunk === null || stream.readableLength > 0) Readable.prototype.push.call(stream, chunk);
      else this.listener?.data?.(chunk, 0, chunk.length);
      return !this.isHeld;
    };
  }

  releaseWindow(): void {
    if (!this.isHeld) return;
    this.isHeld = false;
    Reflect.deleteProperty(this.stream, 'push');
    // Pushing an empty chunk completes the pending read. Node then starts the next read, which reopens the flow-control window.
    this.stream.push(noBytes);
  }

  private flush(): void {
    const { output, stream, unsentHeaders } = this;
    this.output = [];
    this.unsentHeaders = undefined;
    if (this.isClosed) return;
    if (unsentHeaders !== undefined) stream.respond(unsentHeaders.fields, withTrailers);
    let first = 0;
    for (let i = 0; i <= output.length; i++) {
      const chunk = output[i];
      if (chunk !== undefined && chunk.length <= maxCopyBytes) continue;
      if (first < i) this.pass(i - first === 1 ? output[first] : Buffer.concat(output.slice(first, i)));
      this.pass(chunk);
      first = i + 1;
    }
  }

  private pass(bytes: Uint8Array | undefined): void {
    if (bytes === undefined) return;
    this.stream.write(bytes, () => {
      this.unsentBytes -= bytes.length;
      this.listener?.sent?.(bytes.length);
    });
  }
}

function ignore(): void {
  // An `error` event without a listener would throw.
}
