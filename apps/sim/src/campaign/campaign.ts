import type { SubjectNames } from '../subject.ts';
import { seedsOfShard } from './shard.ts';
import type { Shard } from './shard.ts';
import type { Executor } from './task.ts';
import type { Totals } from './totals.ts';

/** Which seeds to run, and how. */
export interface Campaign extends SubjectNames {
  /** Returns the protocol of a seed. The protocols of a config take turns, and `protocol` then lists them. */
  readonly protocolOf: (seed: number) => string;
  readonly shard: Shard;
  readonly firstSeed: number;
  readonly seeds: number;
  readonly seconds: number;
  /** Every n-th seed is run twice; 1: every seed. */
  readonly twiceEvery: number;
  readonly keepGoing: boolean;
  readonly traceDirectory: string;
}

/**
 * Runs the seeds, `executor.jobs` at a time, until all are done, one fails (unless `keepGoing` is set), or the executor is
 * closed.
 */
export async function runCampaign(
  campaign: Campaign,
  executor: Executor,
  totals: Totals,
  progress: () => void = () => undefined,
): Promise<void> {
  const { workload, config, shard, firstSeed, seconds, twiceEvery, keepGoing, traceDirectory } = campaign;
  const seeds = seedsOfShard(campaign.seeds, shard);
  let next = 0;
  const shouldContinue = (): boolean => next < seeds && (keepGoing || totals.failedSeeds === 0);
  const lane = async (): Promise<void> => {
    while (shouldContinue()) {
      const i = shard.index + shard.count * next++;
      const protocol = campaign.protocolOf(firstSeed + i);
      const answer = await executor.run({
        kind: 'seed',
        protocol,
        workload,
        ...(config !== undefined && { config }),
        ...(campaign.quiesce === true && { quiesce: true }),
        seed: firstSeed + i,
        seconds,
        twice: i % twiceEvery === 0,
        traceDirectory,
      });
      if (answer?.kind !== 'seed') return;
      totals.add(config === undefined ? answer : { ...answer, failures: answer.failures.map((each) => ({ ...each, protocol })) });
      progress();
    }
  };
  await Promise.all(Array.from({ length: Math.min(executor.jobs, seeds) }, lane));
}
