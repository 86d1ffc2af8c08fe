import { mix, mixText } from '@quorate/member/internal';
import type { StoredRecord } from '../format/fields.ts';
import { endOfKeys, successor } from '../keys.ts';
import type { Key } from '../keys.ts';
import { readTimer, scan } from './records.ts';
import type { Records } from './records.ts';

/** How long one call of `complete` reads from the disk. */
const scanMs = 4;

/**
 * The sum of the hashes of a partition's records. A write corrects it by the hashes of the old and the new record, so comparing replicas
 * costs the same at any size. Nodes of different releases compare it, and checkpoints store it, so it must never change.
 */
export class RecordSum {
  value = 0;
  /** The sum covers the keys below this one. That is all of them, unless a checkpoint without a sum was opened. */
  end: Key = endOfKeys;

  add(key: Key, record: StoredRecord): void {
    if (key < this.end) this.value = (this.value + hashOf(key, record)) | 0;
  }

  remove(key: Key, record: StoredRecord): void {
    if (key < this.end) this.value = (this.value - hashOf(key, record)) | 0;
  }

  /** Adds some of the records that the sum does not cover. Returns true once it covers all. */
  complete(records: Records): boolean {
    if (this.end === endOfKeys) return true;
    const isOver = readTimer(records, scanMs);
    for (const [key, record] of scan(records, { start: this.end, end: endOfKeys }, false)) {
      this.end = successor(key);
      if (record !== null) this.add(key, record);
      if (isOver?.() === true) return false;
    }
    this.end = endOfKeys;
    return true;
  }
}

function hashOf(key: Key, { version, bytes }: StoredRecord): number {
  const { length } = bytes;
  let hash = mix(mixText(version | 0, key), length);
  let i = 0;
  for (; i + 4 <= length; i += 4) {
    const low = (bytes[i] as number) | ((bytes[i + 1] as number) << 8);
    hash = mix(hash, low | ((bytes[i + 2] as number) << 16) | ((bytes[i + 3] as number) << 24));
  }
  for (; i < length; i++) hash = mix(hash, bytes[i] as number);
  return mix(hash, 0);
}
