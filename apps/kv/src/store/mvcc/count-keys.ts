import { compareBytes } from '../compare-bytes.ts';
import type { Steps } from '../step-size.ts';
import { KeyCursor } from './key-cursor.ts';
import type { KeyRange, MvccStore } from './mvcc-store.ts';

/** The number of keys that a range had at a committed revision, which never changes. */
export interface KnownCount extends KeyRange {
  readonly revision: number;
  readonly count: number;
}

const maxKnownCounts = 32;

/** Keeps the number of keys that remain after a page of a listing, for the count of the next page. */
export function rememberCount(store: MvccStore, known: KnownCount): void {
  if (known.revision <= store.revision) store.knownCounts = [known, ...store.knownCounts.slice(0, maxKnownCounts - 1)];
}

/**
 * Counts the keys that a range had at a revision. The tree knows only the present, so this takes the shortest of three ways: it
 * corrects the tree's count by the changes since, or a known count by the keys between the two starts, or it visits the range.
 */
export function* countKeys(store: MvccStore, keys: KeyRange, revision: number): Steps<number> {
  const { tree, changes } = store;
  const { start, end } = keys;
  const live = tree.countLive(start, end);
  if (revision === store.visible || isEmpty(keys)) return live;
  let [known, cost]: [KnownCount | undefined, number] = [undefined, live + 1];
  for (const one of store.knownCounts) {
    if (one.revision !== revision || !isSameEnd(one.end, end)) continue;
    const distance = tree.countLive(one.start, start) + tree.countLive(start, one.start);
    if (distance < cost) [known, cost] = [one, distance];
    if (cost < store.pace.keys) break;
  }
  const first = changes.positionOf(revision + 1);
  if (changes.start + changes.length - first < cost) return live - (yield* gainSince(store, keys, first));
  if (known === undefined) return yield* visit(store, keys, revision);
  const before = yield* visit(store, { start, end: known.start }, revision);
  return known.count + before - (yield* visit(store, { start: known.start, end: start }, revision));
}

/** The keys that the changes from position `first` on have created in the range, less those that they have deleted. */
function* gainSince({ changes, histories, pace }: MvccStore, { start, end }: KeyRange, first: number): Steps<number> {
  let gain = 0;
  for (let position = first, stop = changes.start + changes.length; position < stop; position++) {
    const id = changes.idAt(position);
    const step = Number(histories.isDeletion(histories.olderThan(id))) - Number(histories.isDeletion(id));
    const key = step === 0 ? undefined : histories.version(id).keyView;
    if (key !== undefined && compareBytes(start, key) <= 0 && !isEmpty({ start: key, end })) gain += step;
    if (position % pace.keys === 0) yield;
  }
  return gain;
}

function* visit(store: MvccStore, keys: KeyRange, revision: number): Steps<number> {
  const cursor = new KeyCursor(store, keys);
  let count = 0;
  for (let next = cursor.next(Infinity); next.length > 0; next = cursor.next(Infinity)) {
    for (const key of next) if (store.histories.asOf(key, revision) !== undefined) count++;
    yield;
  }
  return count;
}

function isEmpty({ start, end }: KeyRange): boolean {
  return end !== undefined && compareBytes(start, end) >= 0;
}

function isSameEnd(a: KeyRange['end'], b: KeyRange['end']): boolean {
  return a === undefined || b === undefined ? a === b : compareBytes(a, b) === 0;
}
