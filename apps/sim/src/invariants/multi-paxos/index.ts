import type { Observer } from '@quorate/simulator';
import type { RecordedGroup } from '../recorded-group.ts';
import { chosenOnce } from './chosen-once.ts';
import { committedDurably } from './committed-durably.ts';
import { completePromises } from './complete-promises.ts';
import { promiseKept } from './promise-kept.ts';
import { safeProposals } from './safe-proposals.ts';
import { votesRise } from './votes-rise.ts';

/** Returns the invariants that are specific to Multi-Paxos. `q2` is the size of the phase-2 quorum, or 0 for a majority. */
export function multiPaxosInvariants({ ledger, configs }: RecordedGroup, q2: number): readonly Observer[] {
  return [
    promiseKept(ledger),
    votesRise(ledger),
    safeProposals(ledger),
    completePromises(ledger),
    chosenOnce(ledger),
    committedDurably(ledger, configs, q2),
  ];
}
