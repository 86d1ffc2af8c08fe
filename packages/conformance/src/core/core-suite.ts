import type { ConformanceCase } from '../conformance-case.ts';
import { catchUpCases } from './cases/catch-up-cases.ts';
import { chaosCases } from './cases/chaos-cases.ts';
import type { CoreCapability, CoreSubject } from './core-subject.ts';
import { durabilityCases } from './cases/durability-cases.ts';
import { leaderCases } from './cases/leader-cases.ts';
import { lostQuorumCases } from './cases/lost-quorum-cases.ts';
import { proposalCases } from './cases/proposal-cases.ts';
import { readCases } from './cases/read-cases.ts';
import { robustnessCases } from './cases/robustness-cases.ts';

/**
 * Returns the conformance cases for a `Core` of any protocol. They run groups of members in virtual time, with disks that lose
 * unsynced data and links that break. Every turn of every case also checks the rules for a single core, and that all members
 * apply the same entries.
 *
 * @example
 * ```ts
 * const cases = coreSuite({ kind, settleMs: 500, impossible });
 * for (const { title, skipped, run } of plan(cases, coreManifest(kind))) test(title, { skip: skipped }, run);
 * ```
 */
export function coreSuite<M>(subject: CoreSubject<M>): readonly ConformanceCase<CoreCapability>[] {
  const cases = [
    ...leaderCases,
    ...proposalCases,
    ...durabilityCases,
    ...readCases,
    ...catchUpCases,
    ...robustnessCases,
    ...chaosCases,
    ...lostQuorumCases,
  ];
  return cases.map(({ name, needs, skipReason, check }) => ({
    name,
    needs,
    ...(skipReason && { skipReason: () => skipReason(subject) }),
    // `run` is async so that a failed check rejects its promise instead of throwing synchronously.
    run: async () => check(subject),
  }));
}
