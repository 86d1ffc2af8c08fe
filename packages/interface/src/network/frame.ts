import { invariant } from '../validation/invariant.ts';
import { getU32, putU32 } from '../encoding/u32.ts';

/**
 * The types of frames. A `core` frame carries a message of the consensus protocol, and a `runtime` frame carries a
 * `RuntimeMessage` of `@quorate/runtime`.
 */
export const frameTypes = { core: 1, runtime: 2 } as const;

/** One of {@link frameTypes}. */
export type FrameType = (typeof frameTypes)[keyof typeof frameTypes];

/** A parsed frame. `head` and `rest` are views of the frame's bytes. */
export interface Frame {
  readonly type: FrameType;
  /** In a frame that depends on the protocol, how often the sender's cluster has changed its protocol. Otherwise it is 0. */
  readonly group: number;
  readonly head: Uint8Array;
  /** The raw bytes after the head: entries, commands or a part of a snapshot. */
  readonly rest: Uint8Array;
}

const headerBytes = 12;
const noBytes = new Uint8Array(0);

/**
 * Builds the first chunk of a frame: a 12-byte header followed by `head`. The caller sends raw payload chunks after it.
 *
 * The header holds the type (u8), three zero bytes, the group (u32) and the length of the head (u32), little-endian. The
 * transport adds its own magic number, wire version, lane, length and checksum.
 */
export function frameHead(type: FrameType, group: number, head: Uint8Array): Uint8Array {
  invariant(group >= 0 && group <= 0xffffffff, 'the group id must fit into 32 bits');
  const bytes = new Uint8Array(headerBytes + head.length);
  bytes[0] = type;
  putU32(bytes, 4, group);
  putU32(bytes, 8, head.length);
  bytes.set(head, headerBytes);
  return bytes;
}

/** Splits a frame into its parts. Returns undefined if the frame is malformed, and never throws. */
export function parseFrame(frame: Uint8Array): Frame | undefined {
  if (frame.length < headerBytes) return undefined;
  const type = getU32(frame, 0);
  if (type !== frameTypes.core && type !== frameTypes.runtime) return undefined;
  const end = headerBytes + getU32(frame, 8);
  if (end > frame.length) return undefined;
  return {
    type,
    group: getU32(frame, 4),
    head: frame.subarray(headerBytes, end),
    rest: end === frame.length ? noBytes : frame.subarray(end),
  };
}
