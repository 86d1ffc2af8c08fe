import type { Ledger, Observer } from '@quorate/simulator';
import { equalPrefixes } from '../equal-prefixes.ts';

/** Two histories that contain the same zxid are identical up to it. Since the index is the length of the history, a zxid is (epoch, index). */
export function prefixConsistency(ledger: Ledger): Observer {
  return equalPrefixes(ledger, {
    gap: (member, index) => `member ${member} has a gap in its history at ${index}`,
    afterGap: (member, index) => `member ${member} logged transaction ${index} after a gap`,
    differs: (member, index, epoch) =>
      `member ${member}: the history before transaction ${index} of epoch ${epoch} differs from that on another member`,
  });
}
