import { at } from '@quorate/interface';
import type { BenchRun } from '../../measure/bench-run.ts';
import { syncTimes } from '../../measure/calibrate/sync-times.ts';
import type { ContestOptions } from '../../measure/contest.ts';
import type { Progress } from '../../measure/progress.ts';
import type { Cell } from '../../report/result/cell.ts';
import type { PlannedSystem } from '../compare/compare-plan.ts';
import { Trials } from '../virtual/trials.ts';
import { coreTimers } from './protocol-options.ts';
import type { LatencyPlan } from './simulate-latency.ts';

/** A contest that has been measured. */
interface MeasuredContest {
  readonly contest: ContestOptions;
  readonly systems: readonly PlannedSystem[];
  readonly cells: readonly Cell[];
  readonly hangMs: number;
}

/** Runs a contest's systems in virtual time at the same distance, and adds the predicted latencies to their cells in the run. */
export async function predictCells(run: BenchRun, { contest, systems, cells, hangMs }: MeasuredContest): Promise<void> {
  const distant = cells.filter(({ clients }) => clients !== undefined);
  const [first] = distant;
  if (first?.system.distance === undefined) return;
  const { distance, durability } = first.system;
  const { seed, electionTimeoutMs, heartbeatMs } = run.settings;
  const { workload, own, loop, sizes } = contest;
  const block = { segment: 'recycled', bytes: Math.max(512, first.workload.valueBytes), durationMs: 200 } as const;
  const syncMs = durability === 'synced' ? syncTimes(run.directory, block).p50Ms : 0;
  const shared = { workload, ...(own && { own }), loop, sizes, distance, syncMs, seed, text: contest.text };
  const plans = systems
    .filter(({ system }) => distant.some((cell) => cell.system === system))
    .map(({ description, system: { protocolOptions, leaseMs = 0 } }): LatencyPlan => ({
      ...shared,
      system: description,
      protocolOptions,
      times: coreTimers({ electionTimeoutMs, heartbeatMs, leaseMs }),
    }));
  const trials = new Trials({ children: run.children, progress: withoutNotes(run.progress) }, hangMs);
  for (const { plan, answer } of await trials.map<LatencyPlan, readonly number[]>('latency', plans, 2)) {
    const { system } = systems.find(({ description }) => description === plan.system) ?? {};
    const position = run.cells.findIndex((cell) => distant.includes(cell) && cell.system === system);
    run.cells[position] = { ...at(run.cells, position), prediction: { p50Ms: answer, syncMs } };
  }
  // The measurement stands without its prediction, so this does not disqualify the system.
  for (const { what, why } of trials.leftOut) run.notMeasured.push({ what: `the prediction for ${what}`, why });
}

/** Trials announce a failure as a faulty system, which one without a prediction is not. */
function withoutNotes(progress: Progress): Progress {
  return {
    expect: (steps, secondsEach) => progress.expect(steps, secondsEach),
    begin: (text) => progress.begin(text),
    done: () => progress.done(),
    skip: (steps) => progress.skip(steps),
    note: () => undefined,
  };
}
