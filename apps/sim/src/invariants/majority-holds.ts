import type { Index, MemberId } from '@quorate/interface';
import type { CommittedEntry, ConfigHistory, Ledger, Observer } from '@quorate/simulator';

/** Raft and ZAB: a committed entry is durable on a majority of the voters, and an entry that changes them on one of the new voters too. */
export function majorityHolds(ledger: Ledger, configs: Pick<ConfigHistory, 'votersAt'>): Observer {
  let checked: Index = 0;
  const holds = (id: MemberId, index: Index, agreed: CommittedEntry): boolean => {
    const { durable, wiped } = ledger.member(id);
    // A member whose disk was replaced counts as a holder, because the other members cannot know about the loss.
    if (wiped) return true;
    return durable.has(index)
      ? durable.rounds[index] === agreed.epoch.round && durable.sums[index] === agreed.sum
      : durable.holds(index);
  };
  return {
    committed(member, _from, to) {
      for (let index = checked + 1; index <= to; index++) {
        const agreed = ledger.committed[index];
        if (agreed === undefined) continue;
        for (const voters of new Set([configs.votersAt(index), configs.votersAt(index + 1)])) {
          const holders = voters.filter((id) => holds(id, index, agreed)).length;
          if (2 * holders > voters.length) continue;

          ledger.violate(
            'committed-durably',
            `member ${member.id} commits entry ${index}, which is durable on ${holders} of ${voters.length} voters only`,
          );
          break;
        }
      }
      if (to > checked) checked = to;
    },
  };
}
