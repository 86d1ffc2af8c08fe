import type { JournalBatch, MemberId } from '@quorate/interface';
import { coreHardState } from '@quorate/replica/internal';
import type { Ledger, Observer } from '@quorate/simulator';

interface Vote {
  readonly term: number;
  readonly votedFor: MemberId;
}

/** A member's term never decreases, not even after a restart, and the member votes once in a term (Raft §5.2). */
export function oneVotePerTerm(ledger: Ledger): Observer {
  const votes = new Map<MemberId, Vote>();
  const pending = new Map<MemberId, { readonly write: JournalBatch; readonly vote: Vote }>();
  return {
    drained(member, effects, status) {
      if (effects.write?.hardState === undefined || member.damaged || member.wiped) return;
      const { term, votedFor } = status().detail as Vote;
      const before = votes.get(member.id);
      // Only durable votes count: a vote that was not durable when its process ended was never sent, and may be forgotten.
      if (before !== undefined && before.term === term && before.votedFor !== 0 && before.votedFor !== votedFor) {
        ledger.violate(
          'promises-kept',
          `member ${member.id} voted for ${votedFor} in term ${term} after voting for ${before.votedFor}`,
        );
      }
      if (before !== undefined && term < before.term)
        ledger.violate('promises-kept', `the term of member ${member.id} decreased from ${before.term} to ${term}`);
      pending.set(member.id, { write: effects.write, vote: { term, votedFor } });
    },
    durable(member) {
      const waiting = pending.get(member.id);
      if (waiting === undefined) return;
      // Compare the core's bytes, not batches: the replica may copy a batch to add its own records.
      const written = waiting.write.hardState?.join();
      if (member.pending.some(({ batch }) => batch.hardState && coreHardState(batch.hardState).join() === written)) return;
      votes.set(member.id, waiting.vote);
    },
    recovered(member) {
      pending.delete(member.id);
    },
  };
}
