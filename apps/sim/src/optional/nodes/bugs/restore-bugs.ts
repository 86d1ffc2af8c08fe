import type { KnownBug } from '../../../injected-bugs/injected-bug.ts';
import { only, shardBug } from './shard-bugs.ts';

/** Bugs in restores of spaces. */
export const restoreBugs: readonly KnownBug[] = [
  shardBug('restore-reuses-versions', 'a restored space goes on from the versions of its backup', only(['drop-space']), {
    restore: (restore) =>
      void (restore.lastVersionOf = ({ ranges }) => Math.max(...ranges.map(({ lastVersion }) => lastVersion))),
  }),
];
