import { at, compareEpochs } from '@quorate/interface';
import type { Recovered } from '@quorate/interface';
import type { Ledger, MemberRecord } from '../recording/ledger.ts';
import type { Observer } from '../recording/observer.ts';
import { entryChecksum } from '../recording/shadow-log.ts';
import type { ShadowLog } from '../recording/shadow-log.ts';

/**
 * Checks that a reopened journal holds a prefix of the appended batches that includes every batch reported as durable. In
 * particular, the hard state must never be partial or outdated.
 */
export function hardState(ledger: Ledger): Observer {
  return {
    recovered(member, recovered) {
      if (recovered.damaged.length > 0) return;
      const prefix = matchingPrefix(member, recovered);
      if (typeof prefix === 'string') {
        ledger.violate(
          'whole-recovery',
          `member ${member.id} recovered a journal that matches no prefix of its writes: ${prefix}`,
        );
        return;
      }
      member.latest = prefix;
      member.durable = prefix.clone();
      const last = Math.max(prefix.last, recovered.snapshot?.index ?? 0);
      if (recovered.commit > last)
        ledger.violate(
          'whole-recovery',
          `member ${member.id} recovered commit index ${recovered.commit}, which is beyond its last entry ${last}`,
        );
    },
  };
}

/**
 * Returns the log that results from the longest prefix of the batches that matches what was recovered, or the reason why no
 * prefix matches.
 */
function matchingPrefix(member: MemberRecord, recovered: Recovered): ShadowLog | string {
  const candidate = member.durable.clone();
  const found: { log?: ShadowLog } = {};
  let reason = difference(candidate, recovered);
  if (reason === undefined) found.log = candidate.clone();
  for (const { batch } of member.pending) {
    candidate.apply(batch);
    const next = difference(candidate, recovered);
    if (next === undefined) found.log = candidate.clone();
    reason ??= next;
  }
  return found.log ?? reason ?? 'no reason';
}

function difference(log: ShadowLog, recovered: Recovered): string | undefined {
  if (!sameBytes(log.hardState, recovered.hardState)) return 'the hard state differs';
  if (log.snapshot?.id !== recovered.snapshot?.id) return `snapshot ${recovered.snapshot?.id}, not ${log.snapshot?.id}`;
  if (recovered.commit !== Math.max(log.commit, log.snapshot?.index ?? 0)) return `commit ${recovered.commit}, not ${log.commit}`;
  return differentRuns(log, recovered) ?? differentTail(log, recovered);
}

function differentRuns(log: ShadowLog, { runs }: Recovered): string | undefined {
  let index = Math.max(log.compactBelow, 1);
  const first = runs[0]?.from ?? index;
  // Entries below an installed snapshot may have been discarded with the old log.
  if (first > index && first <= (log.snapshot?.index ?? 0) + 1) index = first;
  for (const run of runs) {
    for (; index < run.from; index++) if (log.has(index)) return `entry ${index} is missing`;
    for (; index <= run.to; index++) {
      if (!log.has(index)) return `entry ${index} was never written`;
      const held = { round: at(log.rounds, index), owner: at(log.owners, index) };
      if (compareEpochs(held, run.epoch) !== 0) return `entry ${index} has epoch ${run.epoch.round}, not ${held.round}`;
    }
  }
  for (; index <= log.last; index++) if (log.has(index)) return `entry ${index} is missing at the end`;
  return undefined;
}

function differentTail(log: ShadowLog, { tail }: Recovered): string | undefined {
  for (const run of tail) {
    for (let i = 0; i < run.count; i++) {
      if (log.sums[run.first + i] !== entryChecksum(at(run.checksums, i), run.kind))
        return `entry ${run.first + i} has a different payload`;
    }
  }
  return undefined;
}

function sameBytes(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
