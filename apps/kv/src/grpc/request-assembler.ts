import { frameHeadBytes } from '../etcd/grpc-frame.ts';
import { Code, rpcStatus, type RpcStatus } from './rpc-status.ts';

const cutOff = rpcStatus(Code.internal, 'unexpected EOF');
const compressedIdentity = rpcStatus(Code.internal, 'grpc: compressed flag set with identity or empty encoding');

/** Assembles a request from the pieces that the network delivers. No memory is allocated before the bytes have arrived. */
export class RequestAssembler {
  private readonly maxMessageBytes: number;
  private readonly encoding: string | undefined;
  private pieces: Buffer[] | undefined;
  private held = 0;
  /** One free byte and the message; undefined until the message is complete. */
  request: Uint8Array | undefined;
  failure: RpcStatus | undefined;
  private joined: Buffer | undefined;

  constructor(maxMessageBytes: number, encoding: string | undefined) {
    this.maxMessageBytes = maxMessageBytes;
    this.encoding = encoding;
  }

  /** Adds a piece. Returns true once `request` or `failure` is set. Bytes after the message are ignored, as in grpc-go. */
  push(piece: Buffer): boolean {
    if (this.request !== undefined || this.failure !== undefined) return true;
    let bytes = piece;
    if (this.pieces !== undefined) {
      this.pieces.push(piece);
      this.held += piece.length;
      // The pieces are joined only once they complete the head or the message.
      if (this.held < this.wanted()) return false;
      bytes = Buffer.concat(this.pieces, this.held);
    }
    return this.take(bytes);
  }

  /** The bytes after the complete message, with which the next one of a stream begins. */
  get rest(): Buffer | undefined {
    return this.joined?.subarray(frameHeadBytes - 1 + (this.request?.length ?? 0));
  }

  /** Called when the client has ended its request. */
  end(): void {
    if (this.request === undefined && this.failure === undefined) this.failure = cutOff;
  }

  private take(bytes: Buffer): boolean {
    if (bytes.length >= frameHeadBytes) {
      const length = bytes.readUInt32BE(1);
      this.failure = this.fault(bytes, length);
      if (this.failure !== undefined) return true;
      if (bytes.length >= frameHeadBytes + length) {
        // The last byte of the head serves as the free byte, so that a message in a single piece need not be copied.
        this.request = bytes.subarray(frameHeadBytes - 1, frameHeadBytes + length);
        this.pieces = undefined;
        this.joined = bytes;
        return true;
      }
    }
    this.pieces = [bytes];
    this.held = bytes.length;
    return false;
  }

  private wanted(): number {
    const first = this.pieces?.[0];
    return first === undefined || first.length < frameHeadBytes ? frameHeadBytes : frameHeadBytes + first.readUInt32BE(1);
  }

  private fault(bytes: Buffer, length: number): RpcStatus | undefined {
    if (length > this.maxMessageBytes) {
      return rpcStatus(Code.resourceExhausted, `grpc: received message larger than max (${length} vs. ${this.maxMessageBytes})`);
    }
    if (bytes[0] === 0) return undefined;
    if (bytes[0] !== 1) return rpcStatus(Code.internal, `grpc: received unexpected payload format ${bytes[0]}`);
    const { encoding } = this;
    if (encoding === undefined || encoding === 'identity') return compressedIdentity;
    return rpcStatus(Code.unimplemented, `grpc: Decompressor is not installed for grpc-encoding "${encoding}"`);
  }
}
