import type { Observer } from '@quorate/simulator';
import type { RecordedGroup } from '../recorded-group.ts';
import { majorityHolds } from '../majority-holds.ts';
import { committedTerms } from './committed-terms.ts';
import { electionSafety } from './election-safety.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { logMatching } from './log-matching.ts';
import { matchIndexes } from './match-indexes.ts';
import { oneVotePerTerm } from './one-vote-per-term.ts';

/** Returns the invariants that are specific to Raft. */
export function raftInvariants({ ledger, configs }: RecordedGroup): readonly Observer[] {
  return [
    electionSafety(ledger),
    oneVotePerTerm(ledger),
    logMatching(ledger),
    leaderCompleteness(ledger),
    majorityHolds(ledger, configs),
    committedTerms(ledger),
    matchIndexes(ledger),
  ];
}
