import { getU32, putU32 } from '@quorate/interface';

// Fragments and receipts begin with 20 bytes: the type, the flags, two zero bytes, and the four fields of `Stamp` (u32, little-endian).
// No frame of a member, node or client begins with one of these types.

export const fragmentType = 4;
export const receiptType = 5;
export const headerBytes = 20;
/** Only the last fragment of a frame may be smaller. A link that cannot carry so much per timeout therefore counts as silent. */
export const minFragmentBytes = 4096;

/** A member announces that it understands fragments with this bit of its features, and a native client with this `maxVersion`. */
export const fragmentsBit = 15;
export const pacedClientVersion = 2;

export const flags = {
  /** The fragment belongs to the bulk lane, and otherwise to the log lane. */
  bulk: 1,
  /** The fragment completes its frame. */
  last: 2,
  /** The receiver must answer with a receipt, which repeats the header. */
  asks: 4,
  /** In a receipt: the fragment has waited in a buffer on the way, as the control frames behind the fragment must. */
  delayed: 8,
} as const;

/** What the sender notes in a fragment. A receipt returns the stamp, so the sender keeps no record of the fragments in flight. */
export interface Stamp {
  /** The sender's monotonic time in whole milliseconds, modulo 2^32. */
  readonly sentMs: number;
  /** The bytes that the receipt confirms. */
  readonly bytes: number;
  /** All bytes that were unconfirmed when the fragment left. */
  readonly inFlight: number;
  /** In a receipt: when the fragment arrived, by the receiver's clock. */
  readonly arrivedMs: number;
}

export function encodeHeader(type: number, bits: number, stamp: Stamp): Uint8Array {
  const header = new Uint8Array(headerBytes);
  header[0] = type;
  header[1] = bits;
  putU32(header, 4, stamp.sentMs);
  putU32(header, 8, stamp.bytes);
  putU32(header, 12, stamp.inFlight);
  putU32(header, 16, stamp.arrivedMs);
  return header;
}

export function readStamp(frame: Uint8Array): Stamp {
  return { sentMs: getU32(frame, 4), bytes: getU32(frame, 8), inFlight: getU32(frame, 12), arrivedMs: getU32(frame, 16) };
}

/** Returns the time between two readings of one clock, each of which may have wrapped around. */
export function elapsedMs(fromMs: number, toMs: number): number {
  return (toMs - fromMs) << 0;
}
