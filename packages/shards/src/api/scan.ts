import type { GroupReadOptions } from '@quorate/groups';
import { anyValue, consistencyOf } from '@quorate/groups/internal';
import { toPromise } from '@quorate/replica/internal';
import type { Page, ReadSettings } from '../calls/reads.ts';
import { widePages } from '../calls/wide-pages.ts';
import type { Done } from '../errors.ts';
import type { PageQuery } from '../format/queries.ts';
import { endOfKeys, prefixEnd } from '../keys.ts';
import type { Key } from '../keys.ts';
import { checkOptions } from './check-options.ts';
import { recordUntil } from './steps.ts';
import type { StepOwner } from './steps.ts';

/** The options of a scan. `timeoutMs` is for each page. */
export interface ScanOptions<RecordKey = string> extends GroupReadOptions {
  /** The lowest key. To continue after a key, append a zero character or byte to it. Default: the first. */
  readonly start?: RecordKey | undefined;
  /** The key before which the range ends. To continue a reverse scan, pass its last key. Default: the range ends after the last. */
  readonly end?: RecordKey | undefined;
  /** Narrows the range to the keys that begin with this. */
  readonly prefix?: RecordKey | undefined;
  /** True to go from the highest key to the lowest. Default: false. */
  readonly reverse?: boolean | undefined;
  /** The maximum number of records. Default: no limit. */
  readonly limit?: number | undefined;
}

/** A record that a scan has found. */
export interface ScanEntry<RecordKey, Value> {
  readonly key: RecordKey;
  readonly record: Value;
  readonly version: number;
}

/** Reads the next page of a range, from a space or from a snapshot of it. */
export type PageReader = (query: PageQuery & ReadSettings, done: Done<Page>) => void;

const bounds = { start: anyValue, end: anyValue, prefix: anyValue };
const rules = {
  ...bounds,
  reverse: { oneOf: [true, false] },
  limit: { wholeFrom: 0 },
  consistency: anyValue,
  timeoutMs: anyValue,
  signal: anyValue,
};
/** Pages begin small and double, because many scans stop early. */
const [firstPageBytes, maxPageBytes] = [64 * 1024, 1024 * 1024];
const maxPageEntries = 4096;

export async function* scan(
  { shards, encoding }: StepOwner,
  readPage: PageReader,
  given: ScanOptions<unknown> | undefined,
): AsyncGenerator<ScanEntry<unknown, unknown>, void> {
  const options = checkOptions('scan', rules, given);
  const { reverse: isReverse = false } = options;
  const isLocal = consistencyOf(options) === 'local';
  const bound = (name: keyof typeof bounds, absent: Key): Key =>
    options[name] === undefined ? absent : encoding.encodeKey(options[name], name, 1);
  const [prefix, lowest, highest] = [bound('prefix', ''), bound('start', ''), bound('end', endOfKeys)];
  let [start, end] = [lowest > prefix ? lowest : prefix, highest < prefixEnd(prefix) ? highest : prefixEnd(prefix)];
  let left = options.limit ?? Number.POSITIVE_INFINITY;
  const read = widePages(shards.node, (query, done) =>
    readPage({ ...query, isLocal, until: recordUntil(shards, options) }, done),
  );
  for (let maxBytes = firstPageBytes; start < end && left > 0; maxBytes = Math.min(2 * maxBytes, maxPageBytes)) {
    const query = { start, end, isReverse, maxBytes, maxEntries: maxPageEntries };
    const { entries, next } = await toPromise<Page>((done) => read(query, done, left), false, options);
    for (const [key, { version, bytes }] of entries)
      yield { key: encoding.decodeKey(key), record: encoding.decodeValue(bytes), version };
    left -= entries.length;
    if (isReverse) end = next;
    else start = next;
  }
}
