import { at, decodeConfig, payloadOf } from '@quorate/interface';
import type { Index } from '@quorate/interface';
import { entryChecksum } from '@quorate/simulator/internal';
import type { Ledger, Observer } from '@quorate/simulator';
import { compareBallots, textOf } from './ballots.ts';
import type { Ballot, TracedPhase1 } from './ballots.ts';

const noopSum = entryChecksum(0, 'noop');

/**
 * Checks P2c of Paxos Made Simple §2.2: in each slot, a leader must propose the value with the highest ballot that its phase-1
 * quorum reported, and is free to choose only if none was reported. It must not propose at or below a slot reported as chosen,
 * and must fill gaps below the last vote with no-ops.
 */
export function safeProposals(ledger: Ledger): Observer {
  /** Every value that received a vote, by ballot and slot. Each slot has one value in a ballot. */
  const values = new Map<string, Map<Index, number>>();
  const phases = new Map<string, { readonly u: Index; readonly votes: ReadonlyMap<Index, Ballot>; readonly last: Index }>();
  const stopSigns = new Set<number>();
  return {
    appended(member, batch) {
      for (const run of batch.entries) {
        const { first, count, epoch, kind, checksums } = run;
        if (kind === 'config' && (decodeConfig(payloadOf(run, first))?.id ?? 0) > 1)
          stopSigns.add(entryChecksum(at(checksums, 0), kind));
        const ballot = textOf(epoch);
        let known = values.get(ballot);
        if (known === undefined) values.set(ballot, (known = new Map()));
        for (let i = 0; i < count; i++) known.set(first + i, entryChecksum(checksums[i] as number, kind));
        const phase = phases.get(ballot);
        if (epoch.owner === member.id && phase !== undefined)
          for (let slot = first; slot < first + count; slot++) check(epoch, slot, phase);
      }
    },
    event(_member, event) {
      if (event.type !== 'trace') return;
      for (const traced of event.events) if ((traced as { event?: string }).event === 'phase1') begin(traced as TracedPhase1);
    },
  };

  function begin({ ballot, answers }: TracedPhase1): void {
    const votes = new Map<Index, Ballot>();
    let u = 0;
    let last = 0;
    for (const answer of answers) {
      u = Math.max(u, answer.chosenUpTo);
      for (const run of answer.votes)
        for (let slot = run.from; slot <= run.to; slot++) {
          const known = votes.get(slot);
          if (known === undefined || compareBallots(known, run.ballot) < 0) votes.set(slot, run.ballot);
          last = Math.max(last, slot);
        }
    }
    const phase = { u, votes, last };
    phases.set(textOf(ballot), phase);
    // The core wrote the proposals of this turn before it traced the end of phase 1, so they are checked now.
    for (const slot of values.get(textOf(ballot))?.keys() ?? []) check(ballot, slot, phase);
  }

  function check(ballot: Ballot, slot: Index, { u, votes, last }: NonNullable<ReturnType<typeof phases.get>>): void {
    const who = `the owner of ballot ${textOf(ballot)}`;
    if (slot <= u) {
      ledger.violate(
        'committed-kept',
        `${who} proposed in slot ${slot}, although its phase-1 quorum reported all slots up to ${u} as chosen`,
      );
      return;
    }
    const sum = values.get(textOf(ballot))?.get(slot);
    const vote = votes.get(slot);
    const found = vote === undefined ? (slot <= last ? noopSum : sum) : values.get(textOf(vote))?.get(slot);
    const expected =
      vote !== undefined && isVoid({ slot, vote, isStopSign: stopSigns.has(found ?? noopSum) }, ballot, votes) ? noopSum : found;
    if (expected !== undefined && sum !== expected)
      ledger.violate(
        'committed-kept',
        `${who} proposed the wrong value in slot ${slot}: its phase-1 quorum requires ${vote === undefined ? 'a no-op' : `the value of ballot ${textOf(vote)}`}`,
      );
  }
}

/**
 * True if a vote must be ignored under Stoppable Paxos: it belongs to an earlier instance, or it is a stop-sign and a later slot
 * has a vote with a higher ballot.
 */
function isVoid(
  { slot, vote, isStopSign }: { slot: Index; vote: Ballot; isStopSign: boolean },
  ballot: Ballot,
  votes: ReadonlyMap<Index, Ballot>,
): boolean {
  const roundsPerInstance = 1e9;
  if (Math.floor(vote.round / roundsPerInstance) < Math.floor(ballot.round / roundsPerInstance)) return true;
  return isStopSign && [...votes].some(([later, other]) => later > slot && compareBallots(other, vote) > 0);
}
