import type { VersionId } from './row-layout.ts';
import { doubled, noRow } from './rows.ts';

/** More revisions than fit into memory: a snapshot with so many cannot be genuine. */
const mostRevisions = 2 ** 29;

/**
 * Brings the changes of a snapshot, which are sorted by key, into the order of the log. Each change is placed when it arrives: sorting all
 * of them at the end of a restore, or even visiting them once, would delay all other work.
 */
export class RestoredChanges {
  /** The first revision that may have changes. */
  private readonly first: number;
  /** The first change of each revision, which is usually the only one; and the others, as pairs of `sub` and version. */
  private firsts: Int32Array = new Int32Array(16);
  private readonly others: (number[] | undefined)[] = [];
  /** The number of revisions up to the last one with a change, and of all changes. */
  private revisions = 0;
  private count = 0;

  constructor(compacted: number) {
    // The first change has revision 2.
    this.first = Math.max(compacted, 1) + 1;
  }

  /** Adds a change, which must be the only one with these numbers. Returns false where its revision is impossible. */
  add(version: VersionId, revision: number, sub: number): boolean {
    const { others } = this;
    const place = revision - this.first;
    if (place < 0 || place >= mostRevisions) return false;
    this.count++;
    this.revisions = Math.max(this.revisions, place + 1);
    while (this.firsts.length <= place) this.firsts = doubled(this.firsts);
    if (sub === 0 && this.firsts[place] === noRow) this.firsts[place] = version;
    else {
      while (others.length <= place) others.push(undefined);
      (others[place] ??= []).push(sub, version);
    }
    return true;
  }

  /** All changes, in the order of the log. */
  inOrder(): Int32Array {
    const { firsts, others, count } = this;
    if (others.length === 0 && count === this.revisions) return firsts.subarray(0, count);
    const changes = new Int32Array(count);
    let end = 0;
    for (let place = 0; place < this.revisions; place++) {
      if (firsts[place] !== noRow) changes[end++] = firsts[place] as number;
      const pairs = place < others.length ? others[place] : undefined;
      if (pairs !== undefined) end = putBySub(changes, end, pairs);
    }
    return changes;
  }
}

// The changes of a revision are numbered without gaps, so each knows its place. Only where some are missing must they be sorted.
function putBySub(changes: Int32Array, start: number, pairs: readonly number[]): number {
  const end = start + pairs.length / 2;
  for (let i = 0; i < pairs.length; i += 2) {
    const place = start + (pairs[i] as number) - 1;
    if (place < start || place >= end || changes[place] !== noRow) {
      const places = Array.from({ length: end - start }, (_, each) => 2 * each);
      places.sort((a, b) => (pairs[a] as number) - (pairs[b] as number));
      places.forEach((from, each) => (changes[start + each] = pairs[from + 1] as number));
      break;
    }
    changes[place] = pairs[i + 1] as number;
  }
  return end;
}
