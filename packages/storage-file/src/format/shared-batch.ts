import type { Crc32, MemberId } from '@quorate/interface';
import { copyPayloads, createStaging, measureMeta, measurePayload, writeMeta } from './batch-encoder.ts';
import type { BatchContent, BatchLocation, EncodedBatch } from './batch-encoder.ts';
import { headerBytes, markBytes, padded, sharedVersion, writeHeader, writeMark, zerosAfter } from './batch-format.ts';
import type { BatchHeader, JournalOwner } from './batch-format.ts';
import { getU64, setU64 } from './u64.ts';

// The body of a shared journal's batch is the node's ordinal (u64), followed by sections:
//   member u64 | flags u32 | sizes of description, records and payloads, u32 each | description | records | payloads
// Each of the last three is padded to 8 bytes. Records and payloads are those of a plain batch. Payloads stay next to their records, so
// that reading one replica's entries does not read those of all others.

export const ordinalBytes = 8;
export const sectionHeadBytes = 24;
const flags = { described: 1, dropped: 2 } as const;

/** Identifies a section's replica, and says whether the section creates, repeats or drops it. */
export interface SectionHead {
  readonly member: MemberId;
  /** Set if the section creates the replica, or repeats its description, hard state and mark. */
  readonly description: Uint8Array | undefined;
  /** True if the replica ceases to exist after this section. */
  readonly isDropped: boolean;
}

/** One replica's part of a physical batch. */
export interface Section extends SectionHead, BatchContent {}

/** An encoded batch, valid until the next call of the encoder. */
export interface EncodedSharedBatch extends Pick<EncodedBatch, 'chunks' | 'bytes' | 'hash'> {
  /** For each section, the offsets of its runs of entries within the batch. */
  readonly sections: readonly Pick<EncodedBatch, 'heads' | 'payloads'>[];
}

/** Encodes a batch of a shared journal. */
export type SharedEncoder = (ordinal: number, sections: readonly Section[], location: BatchLocation) => EncodedSharedBatch;

/** Creates an encoder, which reuses its buffer for all batches. */
export function createSharedEncoder(owner: JournalOwner, crc32: Crc32): SharedEncoder {
  const reserve = createStaging();
  return (ordinal, sections, location) => {
    const measured = sections.map((section) => ({
      section,
      meta: measureMeta(section),
      payload: measurePayload(section.batches),
    }));
    let bodyBytes = ordinalBytes;
    let payloadBytes = 0;
    for (const { section, meta, payload } of measured) {
      bodyBytes += sectionHeadBytes + padded(section.description?.length ?? 0) + meta + padded(payload);
      payloadBytes += padded(payload);
    }
    const bytes = headerBytes + bodyBytes + markBytes;
    const stop = bytes + zerosAfter(location.offset + bytes, location.segmentBytes);
    const { staging, view } = reserve(stop + bodyBytes - payloadBytes);
    staging.fill(0, 0, stop);

    setU64(view, headerBytes, ordinal);
    let at = headerBytes + ordinalBytes;
    // Everything but the payloads is gathered behind the batch, because one checksum call costs less than one for each section.
    let gathered = stop;
    let from = headerBytes;
    const placed = measured.map(({ section, meta, payload }) => {
      const { member, description, isDropped } = section;
      setU64(view, at, member);
      view.setUint32(at + 8, (description === undefined ? 0 : flags.described) | (isDropped ? flags.dropped : 0), true);
      view.setUint32(at + 12, description?.length ?? 0, true);
      view.setUint32(at + 16, meta, true);
      view.setUint32(at + 20, payload, true);
      if (description !== undefined) staging.set(description, at + sectionHeadBytes);
      const recordsAt = at + sectionHeadBytes + padded(description?.length ?? 0);
      const offsets = { heads: [], payloads: [], recordsAt, payloadAt: recordsAt + meta };
      writeMeta(view, section, offsets);
      at = padded(copyPayloads(staging, offsets.payloadAt, section.batches));
      staging.copyWithin(gathered, from, offsets.payloadAt);
      gathered += offsets.payloadAt - from;
      from = at;
      return offsets;
    });

    const { generation, sequence, chain, offset } = location;
    const bodyCrc = crc32(staging.subarray(headerBytes, at), 0);
    const structureCrc = payloadBytes === 0 ? bodyCrc : crc32(staging.subarray(stop, gathered), 0);
    const { group, salt, version = sharedVersion } = owner;
    const header = { version, group, salt, generation, sequence, bodyBytes, metaBytes: 0, chain, bodyCrc, structureCrc, offset };
    const hash = writeHeader(staging, header, crc32);
    writeMark(staging, { salt, generation, sequence, lastIndex: 0, hash }, crc32, at);
    return { chunks: [staging.subarray(0, stop)], bytes, hash, sections: placed };
  };
}

/** A section that was read from disk. Its bytes are those of the batch, and its offsets count from the batch's header. */
export interface FoundSection extends SectionHead {
  readonly records: Uint8Array;
  readonly recordsAt: number;
  readonly payloadBytes: number;
}

/** Returns true if everything in a batch but its payloads is intact. The checksums of its entries then locate any damage. */
export function hasIntactStructure(batch: Uint8Array, header: BatchHeader, crc32: Crc32): boolean {
  const found = header.structureCrc === 0 ? undefined : readSections(batch, header.bodyBytes);
  if (found === undefined) return false;
  let checksum = 0;
  let from = headerBytes;
  for (const { records, recordsAt, payloadBytes } of found.sections) {
    checksum = crc32(batch.subarray(from, recordsAt + records.length), checksum);
    from = recordsAt + records.length + padded(payloadBytes);
  }
  return checksum === header.structureCrc;
}

/** Splits a batch into its sections. Returns undefined if it is malformed even though its checksum matches. */
export function readSections(batch: Uint8Array, bodyBytes: number): { ordinal: number; sections: FoundSection[] } | undefined {
  const view = new DataView(batch.buffer, batch.byteOffset, batch.length);
  const end = headerBytes + bodyBytes;
  const sections: FoundSection[] = [];
  let at = headerBytes + ordinalBytes;
  while (at + sectionHeadBytes <= end) {
    const member = getU64(view, at);
    const set = view.getUint32(at + 8, true);
    const descriptionBytes = view.getUint32(at + 12, true);
    const metaBytes = view.getUint32(at + 16, true);
    const payloadBytes = view.getUint32(at + 20, true);
    at += sectionHeadBytes;
    if (!Number.isSafeInteger(member) || set > (flags.described | flags.dropped)) return undefined;
    if (at + descriptionBytes + metaBytes + payloadBytes > end) return undefined;
    const description = (set & flags.described) === 0 ? undefined : batch.subarray(at, at + descriptionBytes);
    const recordsAt = at + padded(descriptionBytes);
    const records = batch.subarray(recordsAt, recordsAt + metaBytes);
    sections.push({ member, description, isDropped: (set & flags.dropped) !== 0, records, recordsAt, payloadBytes });
    at = recordsAt + metaBytes + padded(payloadBytes);
  }
  const ordinal = getU64(view, headerBytes);
  return at === end && Number.isSafeInteger(ordinal) ? { ordinal, sections } : undefined;
}
