import type { Index } from '@quorate/interface';
import { entryChecksum } from '@quorate/simulator/internal';
import type { Ledger, MemberRecord, Observer } from '@quorate/simulator';

/** Checks that all members agree on the value of each slot, even if it is chosen out of order (Paxos Made Simple §2.2, P2). */
export function chosenOnce(ledger: Ledger): Observer {
  const chosen: { readonly sum: number; readonly member: number }[] = [];
  return {
    drained(member, effects) {
      if (effects.chosen.length === 0) return;
      // The ledger adds the entries of this turn's write only after this check.
      const fresh = new Map<Index, number>();
      for (const run of effects.write?.entries ?? [])
        for (let i = 0; i < run.count; i++) fresh.set(run.first + i, entryChecksum(run.checksums[i] as number, run.kind));
      for (const { from, to } of effects.chosen) for (let slot = from; slot <= to; slot++) check(member, slot, fresh.get(slot));
    },
  };

  function check(member: MemberRecord, slot: Index, fresh: number | undefined): void {
    const { latest } = member;
    const sum = fresh ?? (latest.has(slot) ? latest.sums[slot] : undefined);
    if (sum === undefined) {
      if (!latest.holds(slot) && !member.damaged)
        ledger.violate('same-commands', `member ${member.id} reported slot ${slot} as chosen, but does not have its value`);
      return;
    }
    const before = chosen[slot];
    if (before === undefined) chosen[slot] = { sum, member: member.id };
    else if (before.sum !== sum)
      ledger.violate('same-commands', `members ${before.member} and ${member.id} chose different values in slot ${slot}`);
  }
}
