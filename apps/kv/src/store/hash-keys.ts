import { crc32 } from '@quorate/interface';
import { KeyCursor } from './key-cursor.ts';
import type { MvccStore } from './mvcc-store.ts';
import type { Steps } from './pace.ts';

/** CRC-32 of all versions up to a revision. Members with the same compaction get the same hash, however much they have freed. */
export function* hashKeys(store: MvccStore, revision: number): Steps<number> {
  const { compacted } = store;
  const hold = store.hold(compacted, Infinity);
  const cursor = new KeyCursor(store, { start: new Uint8Array(0), end: undefined });
  let hash = 0;
  let bytes = 0;
  try {
    for (let keys = cursor.next(Infinity); keys.length > 0; keys = cursor.next(Infinity)) {
      for (const version of keys.flatMap((history) => history.from(history.obsolete(compacted)))) {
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
