import type { Ledger, Observer } from '@quorate/simulator';
import { equalPrefixes } from '../equal-prefixes.ts';

/** Raft figure 3, Log Matching: two logs that contain an entry with the same index and term are identical up through that index. */
export function logMatching(ledger: Ledger): Observer {
  return equalPrefixes(ledger, {
    gap: (member, index) => `the log of member ${member} has a gap at index ${index}`,
    afterGap: (member, index) => `member ${member} appended entry ${index} after a gap`,
    differs: (member, index, term) =>
      `member ${member}: the entries before entry ${index} of term ${term} differ from those on another member`,
  });
}
