import { nameOf } from '../format/fields.ts';
import type { StepResult, StoredEntry, TransactionId } from '../format/fields.ts';
import type { PageQuery, Query } from '../format/queries.ts';
import type { Reply } from '../format/replies.ts';
import { successor } from '../keys.ts';
import type { Key, KeyRange } from '../keys.ts';
import { maxResultBytes } from '../limits.ts';
import type { PartitionState } from './partition-state.ts';
import { readTimer, scan } from './records.ts';

/** A page of records on disk ends after this time, if it has passed so many entries. */
const [maxPageMs, minScanned] = [5, 8];

export const absent: StepResult = { version: 0, bytes: undefined };

/** Answers a query from the current state. `kindVersion` is the active version of the record function. */
export function answerQuery(state: PartitionState, query: Query, kindVersion: number): Reply {
  if (query.ask === 'get') return firstObstacle(state, query.keys, query.isLocal) ?? get(state, query.keys);
  if (query.ask === 'page') return page(state, query);
  if (query.ask === 'probe') return probe(state, query.key, query.claim) ?? { is: 'ok' };
  return { is: 'status', start: state.start, bytes: state.bytes, records: state.records.size, kindVersion };
}

function probe(state: PartitionState, key: Key, claim: TransactionId | undefined): Reply | undefined {
  if (claim === undefined) return state.obstacle(key, 'write');
  const reservation = state.reservations.all.get(nameOf(claim));
  return reservation && state.commandObstacle(reservation.keys, reservation.isLocking, claim);
}

/** Returns why keys cannot be read now. */
export function firstObstacle(state: PartitionState, keys: readonly Key[], isLocal: boolean): Reply | undefined {
  for (const key of keys) {
    const obstacle = state.obstacle(key, isLocal ? 'local' : 'read');
    if (obstacle !== undefined) return obstacle;
  }
  return undefined;
}

function get(state: PartitionState, keys: readonly Key[]): Reply {
  const results: StepResult[] = [];
  let bytes = 0;
  for (const key of keys) {
    const result = state.records.get(key) ?? absent;
    results.push(result);
    bytes += result.bytes?.length ?? 0;
    if (bytes > maxResultBytes) return { is: 'too-large' };
  }
  return { is: 'read', results, lastDeletion: state.lastDeletion };
}

/** A page ends before the first key that is blocked. So a scan waits for one lock at a time, and advances under any traffic. */
function page(state: PartitionState, query: PageQuery & { readonly isLocal: boolean }): Reply {
  const { isReverse, isLocal } = query;
  const first = isReverse ? query.end : query.start;
  const obstacle = state.notOwned(first, isReverse);
  if (obstacle !== undefined) return obstacle;
  const servedEnd = isLocal ? state.end : state.servedEnd;
  if (isReverse ? first > servedEnd : first >= servedEnd) return state.blocked(first);
  const owned = {
    start: query.start > state.start ? query.start : state.start,
    end: query.end < servedEnd ? query.end : servedEnd,
  };
  const lock = isLocal ? undefined : firstLock(state, owned, isReverse);
  if (lock === undefined) return entriesIn(state, owned, query);
  const free = isReverse ? { start: successor(lock), end: owned.end } : { start: owned.start, end: lock };
  return free.start < free.end ? entriesIn(state, free, query) : state.blocked(lock);
}

function firstLock({ locks }: PartitionState, { start, end }: KeyRange, isReverse: boolean): Key | undefined {
  for (const [key, isWrite] of isReverse ? locks.entriesReversed(end, undefined, true) : locks.entries(start)) {
    if (key < start || key >= end) return undefined;
    if (isWrite) return key;
  }
  return undefined;
}

function entriesIn({ records }: PartitionState, { start, end }: KeyRange, { isReverse, maxEntries, maxBytes }: PageQuery): Reply {
  const entries: StoredEntry[] = [];
  const isOver = readTimer(records, maxPageMs);
  let [bytes, scanned] = [0, 0];
  for (const entry of scan(records, { start, end }, isReverse)) {
    const [key, record] = entry;
    if (key < start || key >= end) break;
    if (record !== null) {
      entries.push(entry as StoredEntry);
      bytes += key.length + record.bytes.length;
    }
    const isFull = record !== null && (entries.length >= maxEntries || bytes >= maxBytes);
    if (isFull || (++scanned >= minScanned && isOver?.() === true))
      return { is: 'page', entries, next: isReverse ? key : successor(key) };
  }
  return { is: 'page', entries, next: isReverse ? start : end };
}
