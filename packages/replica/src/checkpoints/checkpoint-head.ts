import { crc32, decodeText, encodeText } from '@quorate/interface';
import type { Crc32, Index } from '@quorate/interface';
import { SnapshotDecoder, snapshotResidue } from '../snapshots/snapshot-format.ts';
import type { RestoredState } from '../snapshots/snapshot-format.ts';

/** What the replica stores with each checkpoint. */
export interface CheckpointHead {
  /** Names the data directory and the replica that the engine belongs to. */
  readonly owner: string;
  readonly stateMachine: string;
  /** The id under which the checkpoint is offered to peers, or empty if it is not. */
  readonly id: string;
  readonly index: Index;
  /** The incarnation and `Journal.sequence` at the time. A data directory with less is older than the engine. */
  readonly incarnation: number;
  readonly sequence: number;
  /** The result of `encodeReplicaState`, with which an export begins. */
  readonly section: Uint8Array;
}

const format = 1;
const prefixBytes = 8;

/** A head is its format (u32), the length of a JSON text (u32), that text, the replica's section, and a CRC-32. All are little-endian. */
export function encodeHead({ section, ...fields }: CheckpointHead, checksum: Crc32): Uint8Array {
  const text = encodeText(JSON.stringify(fields));
  const end = prefixBytes + text.length + section.length;
  const bytes = new Uint8Array(end + 4);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, format, true);
  view.setUint32(4, text.length, true);
  bytes.set(text, prefixBytes);
  bytes.set(section, prefixBytes + text.length);
  view.setUint32(end, checksum(bytes.subarray(0, end), 0), true);
  return bytes;
}

/** Decodes a head, or says why it cannot. */
export function decodeHead(stored: Uint8Array): (CheckpointHead & { readonly state: RestoredState }) | 'damaged' | 'newer' {
  // The copy is also no Buffer, whose `slice` would share the engine's memory.
  const bytes = new Uint8Array(stored);
  if (bytes.length < prefixBytes + 4 || crc32(bytes, 0) !== snapshotResidue) return 'damaged';
  const view = new DataView(bytes.buffer);
  if (view.getUint32(0, true) !== format) return 'newer';
  const textEnd = prefixBytes + view.getUint32(4, true);
  const section = bytes.subarray(textEnd, -4);
  const decoder = new SnapshotDecoder(
    () => 0,
    () => {},
  );
  decoder.write(section);
  if (decoder.state === undefined) return 'newer';
  const fields = JSON.parse(decodeText(bytes.subarray(prefixBytes, textEnd)) ?? '') as Omit<CheckpointHead, 'section'>;
  return { ...fields, section, state: decoder.state };
}
