import { Buffer } from 'node:buffer';
import { bigField, copyBytes, numberFieldBytes, putFieldHead, putNumberField, varintBytes } from '../store/encoding/protobuf.ts';

/** The size of the prefix that gRPC puts before every message: a compression flag and a four-byte length. */
export const frameHeadBytes = 5;

// A body up to this size is copied behind its header, which is cheaper than a second write. A longer one is written separately.
const maxCopyBytes = 16_384;

/** Writes etcd's ResponseHeader. Cluster id, member id and term rarely change, so they are encoded in advance. */
export class HeaderWriter {
  private readonly identity: Uint8Array;
  private term = 0;
  private shared: { readonly revision: number; readonly bodyBytes: number; readonly framePrefix: Uint8Array } | undefined;

  /** `clusterId` consists of 16 hexadecimal digits. */
  constructor(clusterId: string, memberId: number) {
    this.identity = Uint8Array.from([...bigField(0x08, BigInt(`0x${clusterId}`)), ...bigField(0x10, BigInt(memberId))]);
  }

  /** Sets the term; a lower one than before is ignored. */
  setTerm(term: number): void {
    if (term <= this.term) return;
    this.term = term;
    this.shared = undefined;
  }

  /**
   * Builds the gRPC frame of a response whose first field is the ResponseHeader; a `revision` of 0 is omitted. A long body is not
   * copied, but returned as the second array, which must be sent after the first.
   */
  frame(revision: number, body: Uint8Array, bodyOffset: number): readonly [Uint8Array, Uint8Array | undefined] {
    const bodyBytes = body.length - bodyOffset;
    if (bodyBytes > maxCopyBytes) return [this.framePrefix(revision, bodyBytes, 0), body.subarray(bodyOffset)];
    const frame = this.framePrefix(revision, bodyBytes, bodyBytes);
    // The reply to a put has no body, and a view would move its few bytes out of V8's heap.
    if (bodyBytes > 0) frame.set(bodyOffset === 0 ? body : body.subarray(bodyOffset), frame.length - bodyBytes);
    return [frame, undefined];
  }

  /**
   * Returns a cached {@link framePrefix} without spare space. The caller must not modify it, because many watchers send the same
   * one.
   */
  sharedFramePrefix(revision: number, bodyBytes: number): Uint8Array {
    if (this.shared?.revision !== revision || this.shared.bodyBytes !== bodyBytes)
      this.shared = { revision, bodyBytes, framePrefix: this.framePrefix(revision, bodyBytes, 0) };
    return this.shared.framePrefix;
  }

  /** Builds the part of a frame that precedes a body of `bodyBytes`, followed by `roomBytes` of space for the body. */
  framePrefix(revision: number, bodyBytes: number, roomBytes: number): Uint8Array {
    const headerBytes = this.identity.length + numberFieldBytes(revision) + numberFieldBytes(this.term);
    const prefixBytes = 1 + varintBytes(headerBytes) + headerBytes;
    const frame = Buffer.allocUnsafe(frameHeadBytes + prefixBytes + roomBytes);
    putFrameHead(frame, prefixBytes + bodyBytes);
    let end = putFieldHead(frame, frameHeadBytes, 0x0a, headerBytes);
    copyBytes(frame, end, this.identity);
    end = putNumberField(frame, end + this.identity.length, 0x18, revision);
    putNumberField(frame, end, 0x20, this.term);
    return frame;
  }
}

/** Builds the gRPC frame of a message that has no ResponseHeader. */
export function plainFrame(message: Uint8Array): Uint8Array {
  const frame = Buffer.allocUnsafe(frameHeadBytes + message.length);
  putFrameHead(frame, message.length);
  frame.set(message, frameHeadBytes);
  return frame;
}

function putFrameHead(frame: Buffer, messageBytes: number): void {
  frame[0] = 0;
  frame.writeUInt32BE(messageBytes, 1);
}
