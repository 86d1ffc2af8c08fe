import type { Key, KeyRange } from '../keys.ts';
import { ByteReader, ByteWriter } from './byte-streams.ts';
import { readClaim, writeClaim } from './fields.ts';
import type { TransactionId } from './fields.ts';

/** One page of a scan. It begins at `start`, or in reverse just below `end`. */
export interface PageQuery extends KeyRange {
  readonly isReverse: boolean;
  readonly maxEntries: number;
  /** The page ends with the entry that reaches this size. */
  readonly maxBytes: number;
}

/** A read of a partition. One that `isLocal` ignores locks and closed slices, and so may be stale. */
export type Query =
  | { readonly ask: 'get'; readonly isLocal: boolean; readonly keys: readonly Key[] }
  | ({ readonly ask: 'page'; readonly isLocal: boolean } & PageQuery)
  /** Asks whether a command could write a key now, or with `claim` whether the turn of that reservation has come. */
  | { readonly ask: 'probe'; readonly key: Key; readonly claim?: TransactionId | undefined }
  | { readonly ask: 'status'; readonly isLocal: boolean };

const kinds = ['get', 'page', 'probe', 'status'] as const;
const out = new ByteWriter();

export function encodeQuery(query: Query): Uint8Array {
  out.number(kinds.indexOf(query.ask));
  if (query.ask === 'get') out.flag(query.isLocal).list(query.keys, (_, key) => out.key(key));
  else if (query.ask === 'probe') writeClaim(out.key(query.key), query.claim);
  else if (query.ask === 'page')
    out.flag(query.isLocal).key(query.start).key(query.end).flag(query.isReverse).number(query.maxEntries).number(query.maxBytes);
  return out.finish();
}

/** Throws if the query is malformed or from a newer release. */
export function decodeQuery(bytes: Uint8Array): Query {
  const from = new ByteReader(bytes);
  const ask = from.oneOf(kinds);
  if (ask === 'status') return { ask, isLocal: true };
  if (ask === 'get') return { ask, isLocal: from.flag(), keys: from.list(() => from.key()) };
  if (ask === 'probe') return { ask, key: from.key(), claim: readClaim(from) };
  const range = { isLocal: from.flag(), start: from.key(), end: from.key() };
  return { ask, ...range, isReverse: from.flag(), maxEntries: from.number(), maxBytes: from.number() };
}
