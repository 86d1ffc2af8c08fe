import { gunzipSync } from 'node:zlib';
import { etcdErrors } from '../api/etcd-errors.ts';
import { frameHeadBytes } from './grpc-frame.ts';
import { Code, rpcStatus, type RpcStatus } from './rpc-status.ts';

const truncated = rpcStatus(Code.internal, 'unexpected EOF');
const compressedIdentity = rpcStatus(Code.internal, 'grpc: compressed flag set with identity or empty encoding');

/** The buffer for an incomplete message is at most this many times as large as the bytes received so far. */
const growthFactor = 4;

/** The size limit and the memory source for reading request messages. */
export interface RequestRules {
  readonly maxMessageBytes: number;
  /** Allocates the buffer for a message that arrives in a single chunk. */
  readonly allocate: (bytes: number) => Buffer;
  /** Returns false while the server buffers too many request bytes to decompress another message. */
  readonly mayInflate: () => boolean;
}

/**
 * Assembles one request message from network chunks. Memory grows with the bytes received, never with the length that the client
 * announces.
 */
export class RequestAssembler {
  /** The message, preceded by one spare byte for the store's method. Undefined until the message is complete. */
  request: Uint8Array | undefined = undefined;
  failure: RpcStatus | undefined = undefined;
  /** The size of the message after decompression, or 0 if it was not compressed. */
  inflatedBytes = 0;
  private readonly rules: RequestRules;
  private readonly encoding: string | undefined;
  private headBytes = 0;
  private format = 0;
  private length = 0;
  private held: Buffer | undefined = undefined;
  private heldBytes = 0;

  constructor(rules: RequestRules, encoding: string | undefined) {
    this.rules = rules;
    this.encoding = encoding;
  }

  /** True once `request` or `failure` is set. */
  get isDone(): boolean {
    return this.request !== undefined || this.failure !== undefined;
  }

  /** Consumes bytes up to the end of the message, and returns the offset after them. */
  push(bytes: Buffer, from: number, to: number): number {
    let at = from;
    for (; this.headBytes < frameHeadBytes; this.headBytes++) {
      if (at === to) return at;
      if (this.headBytes === 0) this.format = bytes[at++] ?? 0;
      else this.length = 256 * this.length + (bytes[at++] ?? 0);
    }
    this.failure = this.fault();
    if (this.failure !== undefined) return at;
    const count = Math.min(to - at, this.length - this.heldBytes);
    const held = this.room(this.heldBytes + count);
    // `copy` creates a view, which costs more than a loop over a short request.
    if (count <= 64) for (let i = 0; i < count; i++) held[1 + this.heldBytes + i] = bytes[at + i] as number;
    else bytes.copy(held, 1 + this.heldBytes, at, at + count);
    this.heldBytes += count;
    if (this.heldBytes === this.length) this.complete(held);
    return at + count;
  }

  /** Called when the client has ended its request. */
  end(): void {
    if (!this.isDone) this.failure = truncated;
  }

  private complete(message: Buffer): void {
    const { rules } = this;
    if (this.format === 0) this.request = message;
    else if (rules.mayInflate()) {
      const result = inflate(message, rules.maxMessageBytes);
      if (result instanceof Uint8Array) this.request = result;
      else this.failure = result;
      this.inflatedBytes = this.request?.length ?? rules.maxMessageBytes;
    } else this.failure = etcdErrors.tooManyRequests;
  }

  private room(bytes: number): Buffer {
    const { held, length } = this;
    if (held !== undefined && held.length > bytes) return held;
    const isWhole = this.heldBytes === 0 && bytes === length;
    const larger = isWhole ? this.rules.allocate(1 + length) : Buffer.allocUnsafe(1 + Math.min(length, growthFactor * bytes));
    held?.copy(larger, 1, 1, 1 + this.heldBytes);
    larger[0] = 0;
    this.held = larger;
    return larger;
  }

  private fault(): RpcStatus | undefined {
    const { length, format, encoding } = this;
    const { maxMessageBytes } = this.rules;
    if (length > maxMessageBytes)
      return rpcStatus(Code.resourceExhausted, `grpc: received message larger than max (${length} vs. ${maxMessageBytes})`);
    if (format === 0) return undefined;
    if (format !== 1) return rpcStatus(Code.internal, `grpc: received unexpected payload format ${format}`);
    if (encoding === undefined || encoding === 'identity') return compressedIdentity;
    if (encoding === 'gzip') return undefined;
    return rpcStatus(Code.unimplemented, `grpc: Decompressor is not installed for grpc-encoding "${encoding}"`);
  }
}

/** Decompresses a gzip request to at most `maxBytes`. Both the input and the result have one spare byte before the message. */
function inflate(request: Uint8Array, maxBytes: number): Buffer | RpcStatus {
  try {
    const message = gunzipSync(request.subarray(1), { maxOutputLength: maxBytes });
    return Buffer.concat([Uint8Array.of(0), message]);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
      ? rpcStatus(Code.resourceExhausted, `grpc: received message after decompression larger than max ${maxBytes}`)
      : rpcStatus(Code.internal, `grpc: failed to decompress the received message: ${(error as Error).message}`);
  }
}
