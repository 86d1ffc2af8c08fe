import { invariant } from '@quorate/interface';
import type { Version } from './version.ts';

/** All changes that no compaction has removed yet, oldest first. */
export class ChangeLog {
  private changes: (Version | undefined)[] = [];
  private head = 0;
  /** The number of changes that were cut off the array. With it, a change keeps its position for ever. */
  private cut = 0;

  get length(): number {
    return this.changes.length - this.head;
  }

  /** Sets the initial changes. The log owns the array from now on. */
  fill(changes: Version[]): void {
    invariant(this.changes.length === 0, 'only an empty log is filled');
    this.changes = changes;
  }

  push(change: Version): void {
    this.changes.push(change);
  }

  first(): Version | undefined {
    return this.changes[this.head];
  }

  /** The newest change, which must exist. */
  last(): Version {
    return this.changes[this.changes.length - 1] as Version;
  }

  /** The position of the oldest change. */
  get start(): number {
    return this.cut + this.head;
  }

  at(position: number): Version | undefined {
    return this.changes[position - this.cut];
  }

  /** The position of the first change at or after a revision. */
  positionOf(revision: number): number {
    let low = this.head;
    let high = this.changes.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.changes[middle] as Version).modRevision < revision) low = middle + 1;
      else high = middle;
    }
    return this.cut + low;
  }

  /** Removes the oldest change. */
  shift(): void {
    invariant(this.head < this.changes.length, 'there is a change to forget');
    // Cleared, because a version refers to its record, which may be large.
    this.changes[this.head++] = undefined;
    // The array is compacted once half of it is free, so that moving the rest costs no more than it frees.
    if (this.head >= 1024 && this.head * 2 >= this.changes.length) {
      this.changes = this.changes.slice(this.head);
      this.cut += this.head;
      this.head = 0;
    }
  }

  /** Calls `visit` for the first `most` of the newest `count` changes, oldest first. */
  newest(count: number, most: number, visit: (change: Version) => void): void {
    const first = this.changes.length - count;
    for (let place = first; place < first + Math.min(count, most); place++) visit(this.changes[place] as Version);
  }
}
