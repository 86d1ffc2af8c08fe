import { keyText } from '../key-interval.ts';
import type { MvccStore } from '../mvcc-store.ts';
import type { Steps } from '../pace.ts';
import type { Version } from '../version.ts';
import type { WatcherGroup, WatcherIndex } from './watcher-index.ts';

/** The changes of some whole revisions, by the watchers that they concern. */
export interface Matches {
  readonly first: number;
  readonly last: number;
  readonly changes: ReadonlyMap<WatcherGroup, readonly Version[]>;
}

// A batch ends after the work of this many steps. So its responses stay far below the 4 MiB that many clients accept.
export const stepsInBatch = 8;

/** Reads the next batch of changes: from the revision `first`, which a hold must protect, to at most `limit`. */
export function* matchChanges(store: MvccStore, index: WatcherIndex, first: number, limit: number): Steps<Matches> {
  const { pace } = store;
  const changes = new Map<WatcherGroup, Version[]>();
  const start = store.changes.positionOf(first);
  let last = first;
  let bytes = 0;
  let cost = 0;
  for (let count = 0; ; count++) {
    const change = store.changes.at(start + count);
    if (change === undefined || change.modRevision > limit) return { first, last: limit, changes };
    const isEnough = count >= stepsInBatch * pace.keys || bytes >= stepsInBatch * pace.bytes;
    if (isEnough && change.modRevision > last) return { first, last, changes };
    last = change.modRevision;
    const groups = index.groupsOf(keyText(change.keyView));
    if (groups.length > 0) bytes += change.recordBytes + (change.previous()?.recordBytes ?? 0);
    for (const group of groups) {
      const list = changes.get(group);
      if (list === undefined) changes.set(group, [change]);
      else list.push(change);
    }
    cost += index.cost;
    if (cost < pace.keys) continue;
    cost = 0;
    yield;
  }
}
