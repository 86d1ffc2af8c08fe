import { crc32Polynomial } from '@quorate/interface';
import type { Crc32 } from '@quorate/interface';
import { getU64, setU64 } from './u64.ts';

// The journal's format, little-endian throughout. A segment is a header followed by batches, each aligned to 8 bytes:
//   header (64) | records, then payloads, padded to 8 | end mark (32) | zeros to the end of the page
// A batch's header includes the checksums of its body and of the previous header. Its own checksum thus covers all batches so far.

/**
 * The format version of segments, and of batches without `met` records. The version, polynomial, group and header checksum have
 * the same offsets in every version.
 */
export const journalVersion = 1;
/**
 * The format version of batches with `met` records (a peer's incarnation and progress). Older programs refuse a journal that
 * contains such a batch, but can read all others.
 */
export const metVersion = 2;
/** The format version of the segments and batches of a shared journal, whose batches have a section for each replica. */
export const sharedVersion = 3;
export const headerBytes = 64;
export const markBytes = 32;
/**
 * A batch is padded with zeros to the end of a page, so that the kernel need not read a page of a recycled segment in order to
 * change part of it.
 */
export const pageBytes = 4096;

export const magics = { segment: 0x534a_5251, batch: 0x424a_5251, mark: 0x4d4a_5251 } as const; // "QRJS", "QRJB", "QRJM"

/** Identifies the owner of a journal. Batches of another group or disk are never accepted. */
export interface JournalOwner {
  readonly group: number;
  /** The CRC-32 of the disk id. */
  readonly salt: number;
  /** @internal Set for a shared journal: the version that it writes, and the newest that it reads. */
  readonly version?: number;
}

/** The header of a batch. */
export interface BatchHeader {
  readonly group: number;
  readonly salt: number;
  /**
   * The generation (sequential number) of the segment. It distinguishes new batches from the old content of a recycled segment.
   */
  readonly generation: number;
  /** The number of the batch, counted from 1 since the journal was created. */
  readonly sequence: number;
  /** The size of records and payloads, with padding. */
  readonly bodyBytes: number;
  /** The size of the records; the payloads follow them. */
  readonly metaBytes: number;
  /** The hash of the previous batch. */
  readonly chain: number;
  readonly bodyCrc: number;
  /**
   * The checksum of the body without its payloads, in a shared journal. It takes bytes that older programs write as zeros and never
   * read, so it needs no new format version. 0 means that there is none.
   */
  readonly structureCrc: number;
  /** The offset at which the batch was meant to be written, for detecting a misdirected write. */
  readonly offset: number;
  /** The checksum of this header, which also serves as the batch's hash. */
  readonly hash: number;
}

/** The result of reading a batch header. `newer` means an intact header of a later format version. */
export type HeaderFound = BatchHeader | 'zeros' | 'invalid' | 'newer';

/** Returns the size of a batch from its header through its end mark. */
export function batchBytes(header: BatchHeader): number {
  return headerBytes + header.bodyBytes + markBytes;
}

/** Headers and marks are built in buffers of their own and then copied, which costs less than new views of each batch. */
function scratchOf(size: number): { bytes: Uint8Array; view: DataView; summed: Uint8Array } {
  const bytes = new Uint8Array(size);
  return { bytes, view: new DataView(bytes.buffer), summed: bytes.subarray(0, size - 4) };
}
const [headerScratch, markScratch] = [scratchOf(headerBytes), scratchOf(markBytes)];

/** Writes a batch header and returns the batch's hash. The version defaults to `journalVersion`. */
export function writeHeader(
  target: Uint8Array,
  header: Omit<BatchHeader, 'hash'> & { readonly version?: number },
  crc32: Crc32,
): number {
  const { bytes, view, summed } = headerScratch;
  stamp(view, magics.batch, header);
  setU64(view, 16, header.generation);
  setU64(view, 24, header.sequence);
  view.setUint32(32, header.bodyBytes, true);
  view.setUint32(36, header.metaBytes, true);
  view.setUint32(40, header.chain, true);
  view.setUint32(44, header.bodyCrc, true);
  view.setUint32(48, header.offset, true);
  view.setUint32(52, header.structureCrc, true);
  const hash = crc32(summed, 0);
  view.setUint32(60, hash, true);
  target.set(bytes);
  return hash;
}

/** Reads the batch header at offset `from`. `bytes` must contain the whole header. `newest` is the highest version to accept. */
export function readHeader(bytes: Uint8Array, from: number, crc32: Crc32, newest: number = metVersion): HeaderFound {
  const view = new DataView(bytes.buffer, bytes.byteOffset + from, headerBytes);
  if (view.getUint32(0, true) !== magics.batch) return isZero(bytes, from, headerBytes) ? 'zeros' : 'invalid';
  const hash = view.getUint32(60, true);
  if (crc32(bytes.subarray(from, from + 60), 0) !== hash) return 'invalid';
  if (view.getUint8(4) > newest || view.getUint8(5) !== crc32Polynomial) return 'newer';
  return {
    group: view.getUint32(8, true),
    salt: view.getUint32(12, true),
    generation: getU64(view, 16),
    sequence: getU64(view, 24),
    bodyBytes: view.getUint32(32, true),
    metaBytes: view.getUint32(36, true),
    chain: view.getUint32(40, true),
    bodyCrc: view.getUint32(44, true),
    offset: view.getUint32(48, true),
    structureCrc: view.getUint32(52, true),
    hash,
  };
}

/** The end mark of a batch. It is the last part to be written, so it proves that the batch was written completely. */
export interface Mark {
  readonly generation: number;
  readonly sequence: number;
  /**
   * The highest log index in the batch, or 0 if it has no entries. It shows which entries are lost if the batch itself is
   * unreadable.
   */
  readonly lastIndex: number;
  readonly hash: number;
}

/** Writes an end mark at `offset`. The checksum is salted, so that a client cannot forge a mark inside a value. */
export function writeMark(target: Uint8Array, mark: Mark & { readonly salt: number }, crc32: Crc32, offset = 0): void {
  const { bytes, view, summed } = markScratch;
  view.setUint32(0, magics.mark, true);
  view.setUint32(4, mark.generation >>> 0, true);
  setU64(view, 8, mark.sequence);
  setU64(view, 16, mark.lastIndex);
  view.setUint32(24, mark.hash, true);
  view.setUint32(28, crc32(summed, mark.salt), true);
  target.set(bytes, offset);
}

/**
 * Reads an end mark from 32 bytes, or returns undefined if they hold no valid one. A mark stores only the lower 32 bits of its
 * generation.
 */
export function readMark(source: Uint8Array, salt: number, crc32: Crc32): Mark | undefined {
  if (source.length < markBytes) return undefined;
  const view = new DataView(source.buffer, source.byteOffset, markBytes);
  if (view.getUint32(0, true) !== magics.mark) return undefined;
  if (crc32(source.subarray(0, 28), salt) !== view.getUint32(28, true)) return undefined;
  return {
    generation: view.getUint32(4, true),
    sequence: getU64(view, 8),
    lastIndex: getU64(view, 16),
    hash: view.getUint32(24, true),
  };
}

/** The header of a segment. It reveals a segment that has the wrong name, belongs to another member, or is truncated. */
export interface SegmentHeader extends JournalOwner {
  readonly generation: number;
  /** The size with which the segment was created. */
  readonly segmentBytes: number;
}

export function encodeSegmentHeader(header: SegmentHeader, crc32: Crc32): Uint8Array {
  const bytes = new Uint8Array(headerBytes);
  const view = new DataView(bytes.buffer);
  stamp(view, magics.segment, header);
  setU64(view, 16, header.generation);
  view.setUint32(24, header.segmentBytes, true);
  view.setUint32(60, crc32(bytes.subarray(0, 60), 0), true);
  return bytes;
}

/** Reads a segment's header. Returns `invalid` if it is damaged or missing, and `newer` for a later format version. */
export function readSegmentHeader(
  bytes: Uint8Array,
  crc32: Crc32,
  newest: number = journalVersion,
): SegmentHeader | 'invalid' | 'newer' {
  if (bytes.length < headerBytes) return 'invalid';
  const view = new DataView(bytes.buffer, bytes.byteOffset, headerBytes);
  if (view.getUint32(0, true) !== magics.segment) return 'invalid';
  if (crc32(bytes.subarray(0, 60), 0) !== view.getUint32(60, true)) return 'invalid';
  if (view.getUint8(4) > newest || view.getUint8(5) !== crc32Polynomial) return 'newer';
  return {
    group: view.getUint32(8, true),
    salt: view.getUint32(12, true),
    generation: getU64(view, 16),
    segmentBytes: view.getUint32(24, true),
  };
}

/**
 * Returns the number of zeros to write after a batch that ends at `end`. They cover at least one header and extend to a page
 * boundary, but not beyond the segment.
 */
export function zerosAfter(end: number, segmentBytes: number): number {
  const pageEnd = Math.ceil((end + headerBytes) / pageBytes) * pageBytes;
  return Math.max(0, Math.min(pageEnd, segmentBytes) - end);
}

export function padded(bytes: number): number {
  return (bytes + 7) & ~7;
}

function stamp(view: DataView, magic: number, owner: JournalOwner): void {
  view.setUint32(0, magic, true);
  view.setUint8(4, owner.version ?? journalVersion);
  view.setUint8(5, crc32Polynomial);
  view.setUint16(6, headerBytes, true);
  view.setUint32(8, owner.group, true);
  view.setUint32(12, owner.salt, true);
}

function isZero(bytes: Uint8Array, from: number, count: number): boolean {
  for (let i = from; i < from + count; i++) if (bytes[i] !== 0) return false;
  return true;
}
