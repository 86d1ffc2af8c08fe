import type { Version } from './version.ts';

/** More revisions than fit into memory: a snapshot with so many cannot be genuine. */
const mostRevisions = 2 ** 26;

/**
 * Brings the changes of a snapshot, which are sorted by key, into the order of the log. Each change is placed when it arrives: sorting all
 * of them at the end of a restore, or even visiting them once, would delay all other work.
 */
export class RestoredChanges {
  /** The first revision that may have changes. */
  private readonly first: number;
  /** The first change of each revision, which is usually the only one; and the others. */
  private readonly firsts: (Version | undefined)[] = [];
  private readonly others: (Version[] | undefined)[] = [];
  /** The number of revisions with changes. */
  private revisions = 0;

  constructor(compacted: number) {
    // The first change has revision 2.
    this.first = Math.max(compacted, 1) + 1;
  }

  /** Adds a change. Returns false where its revision is impossible. */
  add(version: Version): boolean {
    const { firsts, others } = this;
    const place = version.modRevision - this.first;
    if (place < 0 || place > mostRevisions) return false;
    while (firsts.length <= place) firsts.push(undefined);
    if (firsts[place] === undefined) {
      firsts[place] = version;
      this.revisions++;
      return true;
    }
    while (others.length <= place) others.push(undefined);
    (others[place] ??= []).push(version);
    return true;
  }

  /** All changes, in the order of the log. */
  inOrder(): Version[] {
    const { firsts, others } = this;
    if (others.length === 0 && this.revisions === firsts.length) return firsts as Version[];
    const changes: Version[] = [];
    for (let place = 0; place < firsts.length; place++) {
      const [first, more] = [firsts[place], others[place]];
      if (first === undefined) continue;
      if (more === undefined) changes.push(first);
      else for (const version of bySub([first, ...more])) changes.push(version);
    }
    return changes;
  }
}

// The changes of a revision are numbered from 0, so each knows its place. Only where some are missing must they be sorted.
function bySub(changes: Version[]): Version[] {
  const placed = changes.slice();
  for (const change of changes) if (change.sub < placed.length) placed[change.sub] = change;
  return placed.every(({ sub }, place) => sub === place) ? placed : changes.sort((a, b) => a.sub - b.sub);
}
