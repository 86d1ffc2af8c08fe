import { ByteReader, ByteWriter } from '../format/byte-streams.ts';
import type { RecordSum } from '../partition/record-sum.ts';

/** What a checkpoint of a partition stores besides its records. */
export interface StoredHead {
  /** That of the records' keys in the database. */
  readonly prefix: string;
  readonly records: number;
  readonly bytes: number;
  readonly keyBytes: number;
  readonly exportBytes: number;
  /** The active version of the record function. */
  readonly version: number;
  /** The bytes of the replica. */
  readonly head: Uint8Array;
  /** The blocks that precede the records in a snapshot. */
  readonly blocks: readonly Uint8Array[];
  /** It comes last, where earlier releases ignore it. A head of theirs has the sum of no records. */
  readonly sum: Pick<RecordSum, 'value' | 'end'>;
}

const format = 1;
const out = new ByteWriter();

export function encodeStoredHead({
  prefix,
  records,
  bytes,
  keyBytes,
  exportBytes,
  version,
  head,
  blocks,
  sum,
}: StoredHead): Uint8Array {
  out.number(format).key(prefix).number(records).number(bytes).number(keyBytes).number(exportBytes).number(version).bytes(head);
  out.list(blocks, (_, block) => out.bytes(block));
  return out
    .number(sum.value >>> 0)
    .key(sum.end)
    .finish();
}

/** Returns undefined if a newer release has written it. */
export function decodeStoredHead(value: Uint8Array): StoredHead | undefined {
  const from = new ByteReader(value);
  const block = (): Uint8Array => from.bytes() as Uint8Array;
  if (from.number() !== format) return undefined;
  const sizes = { prefix: from.key(), records: from.number(), bytes: from.number(), keyBytes: from.number() };
  const rest = { exportBytes: from.number(), version: from.number(), head: block(), blocks: from.list(block) };
  return { ...sizes, ...rest, sum: from.isAtEnd ? { value: 0, end: '' } : { value: from.number() | 0, end: from.key() } };
}
