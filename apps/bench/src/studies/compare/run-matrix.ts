import { at } from '@quorate/interface';
import { protocolNames, transportNames } from '../../config/part-names.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { runContest } from '../../measure/contest.ts';
import type { PartNames } from '../../report/result/cell.ts';
import { contestantOf } from './run-compare.ts';
import type { CompareOptions } from './run-compare.ts';

/** The usual time to start, warm up, check and stop one cluster. */
const secondsPerCluster = 6;

/** Measures all combinations of the built-in parts under one load. Rejects with `Interrupted`. */
export async function runMatrix(run: BenchRun, options: CompareOptions): Promise<void> {
  const { plan, sizes, inFlight } = options;
  const { workload } = at(plan.contests, 0);
  const contestants = plan.systems.map((system) => contestantOf(run, options, system, { workload }));
  const seconds = contestants.length * (run.settings.measureSeconds + secondsPerCluster);
  run.progress.expect(run.settings.repeats * protocolNames.length, seconds / protocolNames.length);
  const load = { workload, sizes, loop: { kind: 'closed', inFlight } } as const;
  await runContest(run, { ...load, id: `matrix-${workload}`, text: workload, contestants, batches: balancedBatches });
}

/**
 * Splits the combinations by a Latin square, because all at once would be 60 processes. Every batch has each protocol, each transport and
 * each storage equally often, so a change in the machine's speed between batches favors no part. Starts alternate between two squares.
 */
export function balancedBatches<One extends { readonly system: PartNames }>(all: readonly One[], start: number): One[][] {
  const batchOf = ({ protocol, transport }: PartNames): number =>
    (protocolNames.indexOf(protocol) + (1 + (start % 2)) * transportNames.indexOf(transport) + start) % protocolNames.length;
  return protocolNames.map((_, batch) => all.filter(({ system }) => batchOf(system) === batch));
}
