import type { Disturbance, Estimate, LoopSettings, Repeat, Verdict, VerdictReason } from '../../report/result/cell.ts';
import type { RankingLimits } from '../../report/result/bench-result.ts';
import { minRounds } from './paired-ratio.ts';

/** True if other processes or the hypervisor took too much of the CPU. */
export function isDisturbed({ foreignCpuShare = 0, stealShare = 0 }: Partial<Disturbance>, limits: RankingLimits): boolean {
  return foreignCpuShare > limits.foreignCpuShare || stealShare > limits.stealShare;
}

/** Returns the reasons why a repeat counts as disturbed, or an empty list. */
export function disturbanceReasons(found: Omit<Disturbance, 'reasons'>, limits: RankingLimits): readonly string[] {
  const { foreignCpuShare, stealShare, probeBeforeMs, probeAfterMs } = found;
  const reasons: string[] = [];
  if (foreignCpuShare !== undefined && foreignCpuShare > limits.foreignCpuShare)
    reasons.push(`other processes used ${percent(foreignCpuShare)} of the CPU (limit ${percent(limits.foreignCpuShare)})`);
  if (stealShare !== undefined && stealShare > limits.stealShare)
    reasons.push(`the hypervisor took ${percent(stealShare)} of the CPU (limit ${percent(limits.stealShare)})`);
  const change = Math.max(probeBeforeMs / probeAfterMs, probeAfterMs / probeBeforeMs);
  if (change > limits.probeRatio)
    reasons.push(
      `a probe took ${probeBeforeMs.toFixed(1)} ms before and ${probeAfterMs.toFixed(1)} ms after (limit ${limits.probeRatio} ×)`,
    );
  return reasons;
}

/** Measurements and limits from which the verdict on a cell is made. */
export interface Evidence {
  readonly repeats: readonly Repeat[];
  readonly operationsPerSecond: Estimate;
  readonly loop: LoopSettings;
  readonly limits: RankingLimits;
}

/**
 * Decides whether a cell can be ranked, and lists the reasons against it. Other load on the machine is not such a reason: it
 * affects all systems of a round, and only widens the interval of their ratio.
 */
export function verdictOf({ repeats, operationsPerSecond, loop, limits }: Evidence): Verdict {
  const few: readonly VerdictReason[] =
    repeats.length >= minRounds
      ? []
      : [{ kind: 'too-few-repeats', text: `${repeats.length} rounds; an interval needs at least ${minRounds}` }];
  const reasons = [...few, ...lossReasons(repeats, limits), ...rateReasons(operationsPerSecond, loop)];
  return { rankable: reasons.length === 0, reasons };
}

function lossReasons(repeats: readonly Repeat[], limits: RankingLimits): readonly VerdictReason[] {
  let intended = 0;
  let failed = 0;
  let unknown = 0;
  for (const { counts } of repeats) {
    intended += counts.intended;
    failed += counts.failed;
    unknown += counts.unknown;
  }
  if (failed + unknown <= intended * limits.lostShare) return [];
  return [
    { kind: 'lost-operations', text: `of ${intended} operations, ${failed} failed and ${unknown} have an unknown outcome` },
  ];
}

/**
 * Flags an open loop that the system could not keep up with. Its queue then grows without bound, so its latency only reflects the
 * length of the run.
 */
function rateReasons({ median }: Estimate, loop: LoopSettings): readonly VerdictReason[] {
  if (loop.kind === 'closed' || median >= loop.ratePerSecond * 0.95) return [];
  return [
    { kind: 'rate-missed', text: `${median.toFixed(0)} of ${loop.ratePerSecond.toFixed(0)} offered per second were served` },
  ];
}

function percent(share: number): string {
  return `${(share * 100).toFixed(1)} %`;
}
