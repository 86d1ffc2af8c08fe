import type { FlagValue } from '@quorate/server/service';
import { numbersOf } from '../studies/distance/distance-flags.ts';
import { parseSyncDelay } from '../systems/disk/sync-delay.ts';
import type { RankingLimits, RunSettings } from '../report/result/bench-result.ts';

const limits: RankingLimits = {
  foreignCpuShare: 0.05,
  stealShare: 0.02,
  probeRatio: 1.25,
  lostShare: 0.001,
};

/** V8 optimizes code by how often it has run, so a warm-up of equal time would leave the slower systems colder. */
const equalWork = { operations: 30_000, windowSeconds: 0.05 };

/** Returns the delay of a validated `--sync-delay`, in the form that results store. */
export function syncDelaySetting(values: ReadonlyMap<string, FlagValue>): Pick<RunSettings, 'syncDelayMs'> {
  const syncDelayMs = parseSyncDelay(String(values.get('sync-delay'))) ?? 0;
  return syncDelayMs > 0 ? { syncDelayMs } : {};
}

/** Builds the run settings from the flags. A flag that the command does not have gets a neutral default. */
export function runSettings(values: ReadonlyMap<string, FlagValue>): RunSettings {
  const number = (name: string, absent: number): number => Number(values.get(name) ?? absent);
  const short = values.get('short') === true;
  const quick = values.get('quick') === true || short;
  const matrix = values.get('matrix') === true;
  return {
    quick,
    ...(matrix && { matrix }),
    ...syncDelaySetting(values),
    members: numbersOf(values, 'members')[0] ?? 3,
    repeats: number('repeats', 0),
    measureSeconds: number('seconds', 0),
    ...(number('slices', 1) > 1 && { slices: number('slices', 1) }),
    warmUp: {
      windowSeconds: short ? 0.25 : 0.5,
      windows: 5,
      slopeLimit: 0.02,
      mostSeconds: number('warm-up', 0),
      ...(matrix && equalWork),
    },
    ...(values.has('load-steps') && { loadSteps: number('load-steps', 0) }),
    failoverTrials: number('failover-trials', 0),
    detectorSeconds: number('detector-seconds', 0),
    electionTimeoutMs: number('election-timeout', 1000),
    heartbeatMs: number('heartbeat-interval', 100),
    seed: number('seed', 1),
    limits,
  };
}
