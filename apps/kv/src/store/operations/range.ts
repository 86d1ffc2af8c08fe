import { SortOrder, SortTarget } from '@quorate/codec-protobuf/etcd';
import type { RangeRequest } from '@quorate/codec-protobuf/etcd';
import { compareBytes } from '../compare-bytes.ts';
import { numberFieldBytes } from '../encoding/protobuf.ts';
import { countKeys, rememberCount } from '../mvcc/count-keys.ts';
import type { KeyRange, MvccStore } from '../mvcc/mvcc-store.ts';
import type { VersionId } from '../mvcc/row-layout.ts';
import { sortVersions, type Order } from '../mvcc/sort-versions.ts';
import { VersionList } from '../mvcc/version-list.ts';
import type { Version } from '../mvcc/version.ts';
import { Status } from '../status.ts';
import type { Steps } from '../step-size.ts';
import { fieldBytesOfAll, type RangeResult } from './op-result.ts';
import { passes, RangeScan } from './range-scan.ts';

// A result of up to this many chunks, such as one page of a list, keeps its versions and so needs only one scan.
const keptChunks = 8;

/** Returns the key range of a request, or undefined if the request names only the single key `start`. */
export function keyRange(start: Uint8Array, rangeEnd: Uint8Array): KeyRange | undefined {
  if (rangeEnd.length === 0) return undefined;
  // In etcd's API a range end of one zero byte means "all keys from here on".
  const open = rangeEnd.length === 1 && rangeEnd[0] === 0;
  return { start, end: open ? undefined : rangeEnd };
}

/** Validates the parts of a range request that do not depend on the store's state. */
export function checkRange(request: RangeRequest): Status {
  if (request.key.length === 0) return Status.keyEmpty;
  const known = inside(request.sortOrder, SortOrder.DESCEND) && inside(request.sortTarget, SortTarget.VALUE);
  return known ? Status.ok : Status.invalidSort;
}

/** Checks that a revision is neither compacted nor in the future. `newest` is the last revision that the reader can see. */
export function checkRevision(store: MvccStore, revision: number, newest: number): Status {
  if (revision > newest) return Status.futureRevision;
  return revision > 0 && revision < store.compacted ? Status.compacted : Status.ok;
}

/** Reads a single key. The request must have passed `checkRange` and `checkRevision`. */
export function rangeOfKey(store: MvccStore, request: RangeRequest, newest: number): RangeResult {
  const version = store.asOf(request.key, request.revision > 0 ? request.revision : newest);
  if (version === undefined) return resultOf(request, newest, nothing);
  const isShown = !request.countOnly && passes(version, request);
  const versions = isShown ? [version] : none;
  const bytes = fieldBytesOfAll(versions, request.keysOnly);
  return resultOf(request, newest, { versions, bytes, more: false, count: 1 });
}

/** Reads a range. The request must have passed `checkRange` and `checkRevision`. */
export function* range(store: MvccStore, request: RangeRequest, newest: number): Steps<RangeResult> {
  const keys = keyRange(request.key, request.rangeEnd);
  if (keys === undefined) return rangeOfKey(store, request, newest);
  const revision = request.revision > 0 ? request.revision : newest;
  const scan = new RangeScan(store, { keys, revision, request });
  if (request.countOnly) return resultOf(request, newest, { ...nothing, count: yield* countKeys(store, keys, revision) });
  return resultOf(request, newest, yield* isSorted(request) ? findSorted(store, scan, request) : find(store, scan, request));
}

/**
 * Collects the versions of a large range now. Inside a writing txn they cannot be scanned again when the reply is encoded,
 * because later operations may have changed them.
 */
export function* withVersions(store: MvccStore, result: RangeResult): Steps<RangeResult> {
  if ('length' in result.versions) return result;
  const scan = result.versions.restart();
  const versions = new VersionList(store.histories);
  for (let next = scan.next(result.limit); next !== undefined; next = scan.next(result.limit - versions.length)) {
    versions.add(next);
    if (versions.length >= result.limit) break;
    yield;
  }
  return { ...result, versions };
}

interface Found {
  readonly versions: RangeResult['versions'];
  /** The encoded size of the versions in the response. */
  readonly bytes: number;
  readonly more: boolean;
  /** The number of all keys in the range. */
  readonly count: number;
}

const none: readonly Version[] = [];
const nothing: Found = { versions: none, bytes: 0, more: false, count: 0 };

function resultOf({ keysOnly, limit }: RangeRequest, revision: number, found: Found): RangeResult {
  const { versions, bytes, more, count } = found;
  const flags = (more ? 2 : 0) + numberFieldBytes(count);
  return { kind: 'range', versions, keysOnly, limit: limit > 0 ? limit : Infinity, more, count, revision, bytes: bytes + flags };
}

function* find(store: MvccStore, scan: RangeScan, request: RangeRequest): Steps<Found> {
  const limit = request.limit > 0 ? request.limit : Infinity;
  // Reading one version beyond the limit shows whether there are more.
  const enough = limit + 1;
  let next = scan.next(enough);
  const maxKeptBytes = keptChunks * store.pace.bytes;
  const versions = new VersionList(store.histories);
  let bytes = 0;
  let passed = 0;
  while (next !== undefined) {
    const taken = passed + next.length > limit ? next.slice(0, Math.max(limit - passed, 0)) : next;
    passed += next.length;
    bytes += fieldBytesOfAll(taken, request.keysOnly);
    // The versions of a very large result are not kept, but scanned again when the reply is encoded.
    if (bytes <= maxKeptBytes) versions.add(taken);
    if (passed >= enough) break;
    yield;
    next = scan.next(enough - passed);
  }
  const beyond = next?.at(-1);
  const count = beyond === undefined ? scan.count : yield* countPage(store, scan, beyond);
  return { versions: bytes > maxKeptBytes ? scan : versions, bytes, more: passed > limit, count };
}

// `beyond` is the first version after the page, at which the scan has stopped.
function* countPage(store: MvccStore, scan: RangeScan, beyond: Version): Steps<number> {
  const { keys, revision } = scan.spec;
  const count = yield* countKeys(store, keys, revision);
  rememberCount(store, { start: beyond.key, end: keys.end && new Uint8Array(keys.end), revision, count: count - scan.count + 1 });
  return count;
}

function* findSorted(store: MvccStore, scan: RangeScan, request: RangeRequest): Steps<Found> {
  const { limit, keysOnly } = request;
  const { keys } = store.pace;
  const { histories } = store;
  const order = orderOf(request);
  const sort = ({ ids }: VersionList): Steps<VersionId[]> =>
    sortVersions(ids, (a, b) => order(histories.version(a), histories.version(b)), keys);
  let all = new VersionList(histories);
  for (let next = scan.next(Infinity); next !== undefined; next = scan.next(Infinity)) {
    all.add(next);
    // Keep only the first `limit` versions in sort order, plus one to detect `more`. This matters for locks, where every waiter
    // runs such a query over all waiters.
    if (limit > 0 && all.length > 2 * limit) all = new VersionList(histories, (yield* sort(all)).slice(0, limit + 1));
    yield;
  }
  const sorted = yield* sort(all);
  const more = limit > 0 && sorted.length > limit;
  const versions = new VersionList(histories, more ? sorted.slice(0, limit) : sorted);
  let bytes = 0;
  for (let from = 0; from < versions.length; from += keys) {
    bytes += fieldBytesOfAll(new VersionList(histories, versions.ids.slice(from, from + keys)), keysOnly);
    yield;
  }
  return { versions, bytes, more, count: scan.count };
}

function isSorted({ sortOrder, sortTarget }: RangeRequest): boolean {
  return sortOrder === SortOrder.DESCEND || sortTarget !== SortTarget.KEY;
}

function orderOf({ sortOrder, sortTarget }: RangeRequest): Order<Version> {
  const sign = sortOrder === SortOrder.DESCEND ? -1 : 1;
  switch (sortTarget) {
    case SortTarget.VERSION:
      return (a, b) => sign * (a.version - b.version);
    case SortTarget.CREATE:
      return (a, b) => sign * (a.createRevision - b.createRevision);
    case SortTarget.MOD:
      return (a, b) => sign * (a.modRevision - b.modRevision);
    case SortTarget.VALUE:
      return (a, b) => sign * compareBytes(a.valueView, b.valueView);
    default:
      return (a, b) => sign * compareBytes(a.keyView, b.keyView);
  }
}

function inside(value: number, last: number): boolean {
  return value >= 0 && value <= last;
}
