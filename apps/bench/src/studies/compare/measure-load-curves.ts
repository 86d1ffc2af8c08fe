import type { BenchRun } from '../../measure/bench-run.ts';
import { secondsOfMeasurement } from '../../measure/contest.ts';
import type { ContestOptions, ExpectedSteps } from '../../measure/contest.ts';
import type { LoadMeasurement } from '../../measure/load/load-plan.ts';
import { mergeLatencies } from '../../measure/merge-latencies.ts';
import { attemptStep } from '../../measure/record-failure.ts';
import { seededRandom } from '../../measure/statistics/random.ts';
import { underLoad, warmUp } from '../../measure/under-load.ts';
import type { RunSettings } from '../../report/result/bench-result.ts';
import type { Cell } from '../../report/result/cell.ts';
import type { LoadPoint } from '../../report/result/load-curve.ts';
import type { Contestant } from '../../measure/under-load.ts';
import { shuffled } from '../../measure/shuffle.ts';

/** A curve shows a shape and ranks nothing, so it gets far fewer rounds than a contest. */
const roundsOf = ({ repeats }: RunSettings): number => Math.ceil(repeats / 15);

/** The time that a new rate runs before it is measured. */
const settleSeconds = 0.25;

/** Estimates the progress steps of the curves of some systems. */
export function loadCurveSteps(settings: RunSettings, systems: number): ExpectedSteps {
  const { loadSteps = 0, measureSeconds } = settings;
  const secondsEach = secondsOfMeasurement(settings) - measureSeconds + loadSteps * (measureSeconds + settleSeconds);
  return { steps: loadSteps === 0 ? 0 : systems * roundsOf(settings), secondsEach };
}

/** Offers each system of a closed-loop contest rising shares of the throughput in its cell, and adds the curves to the run. */
export async function measureLoadCurves(run: BenchRun, contest: ContestOptions, cells: readonly Cell[]): Promise<void> {
  const { settings, progress } = run;
  const { loadSteps = 0 } = settings;
  if (loadSteps === 0) return;
  const { workload } = contest;
  const sweeps = contest.contestants.map((contestant) => {
    const capacity = cells.find(({ system }) => system === contestant.system)?.operationsPerSecond.median ?? 0;
    const rates = Array.from({ length: loadSteps }, (_, step) => Math.max(1, Math.round((capacity * (step + 1)) / loadSteps)));
    return { contestant, capacity, rates, rounds: [] as LoadMeasurement[][] };
  });
  try {
    const random = seededRandom(settings.seed);
    for (let round = 0; round < roundsOf(settings); round++)
      for (const { contestant, capacity, rates, rounds } of shuffled(sweeps, random)) {
        const { system } = contestant;
        const measure = async () => rounds.push(await sweep(run, { contest, contestant, round }, rates));
        if (capacity === 0) progress.skip(1);
        else await attemptStep(run, `latency against load: ${system.label}, ${workload}`, measure, { system, workload });
      }
  } finally {
    for (const { contestant, rates, rounds } of sweeps.filter((one) => one.rounds.length > 0)) {
      const points = rates.map((rate, step) =>
        pointOf(
          rate,
          rounds.flatMap((round) => round[step] ?? []),
        ),
      );
      (run.loadCurves ??= []).push({ system: contestant.system, workload, points });
    }
  }
}

function sweep(
  run: BenchRun,
  { contest, contestant, round }: { readonly contest: ContestOptions; readonly contestant: Contestant; readonly round: number },
  rates: readonly number[],
): Promise<LoadMeasurement[]> {
  return underLoad(run.children, contestant, async (stage) => {
    const { cluster, generator } = stage;
    // The warm-up is the closed loop, because a light load would leave the code unoptimised.
    await warmUp(run.settings, stage, contest, round);
    const measured: LoadMeasurement[] = [];
    for (const ratePerSecond of rates) {
      await generator.ask('offer', { ratePerSecond, settleSeconds });
      measured.push(await generator.ask('measure', { seconds: run.settings.measureSeconds }));
    }
    await generator.close();
    await cluster.supervisor?.checkProgress();
    return measured;
  });
}

function pointOf(offeredPerSecond: number, rounds: readonly LoadMeasurement[]): LoadPoint {
  const sum = (field: 'succeeded' | 'seconds'): number => rounds.reduce((total, round) => total + round[field], 0);
  const { p50Ms, p99Ms } = mergeLatencies(rounds.map(({ latency }) => latency));
  return { offeredPerSecond, servedPerSecond: sum('succeeded') / sum('seconds'), p50Ms, p99Ms };
}
