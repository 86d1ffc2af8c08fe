import type { Crc32 } from '@quorate/interface';
import type { Steps } from '../step-size.ts';
import { KeyCursor } from './key-cursor.ts';
import type { MvccStore } from './mvcc-store.ts';
import type { KeyId } from './row-layout.ts';
import { noRow } from './rows.ts';
import type { Version } from './version.ts';

/**
 * Computes the CRC-32 of all versions up to a revision. Members with the same compaction revision get the same hash, no matter
 * how much memory each has freed so far.
 */
export function* hashKeys(store: MvccStore, revision: number, crc32: Crc32): Steps<number> {
  const { compacted } = store;
  const hold = store.hold(compacted, Infinity);
  const cursor = new KeyCursor(store, { start: new Uint8Array(0), end: undefined });
  let hash = 0;
  let bytes = 0;
  try {
    for (let keys = cursor.next(Infinity); keys.length > 0; keys = cursor.next(Infinity)) {
      for (const version of versionsOf(store, keys, compacted)) {
        if (version.modRevision > revision) continue;
        const record = version.record(version.recordBytes);
        hash = crc32(record, hash);
        bytes += record.length;
        if (bytes < store.pace.bytes) continue;
        bytes = 0;
        yield;
      }
      yield;
    }
    return hash;
  } finally {
    store.release(hold);
  }
}

// A key may be dropped between two steps, so all key rows are read up front. The hold protects the versions from the first needed
// one onwards.
function* versionsOf({ histories }: MvccStore, keys: readonly KeyId[], compacted: number): Generator<Version> {
  for (const first of keys.map((key) => histories.firstNeeded(key, compacted))) {
    for (let id = first; id !== noRow; id = histories.newerThan(id)) yield histories.version(id);
  }
}
