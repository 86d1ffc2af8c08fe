// The load of `compare --simulated`. Each system is offered rates that double until it no longer keeps up, and then rates between the
// last two. All systems get the same doubling rates, so that their latencies can be compared. Each rate runs on a new cluster.
import { availableParallelism } from 'node:os';
import type { ConfigRequests } from '../../config/config-requests.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { Interrupted } from '../../measure/child-processes.ts';
import type { RequestChild } from '../../measure/child/request-child.ts';
import { Fault } from '../../measure/faults.ts';
import { firstRate } from '../../report/result/load-curve.ts';
import type { SimulatedCurve, SimulatedLoad } from '../../report/result/load-curve.ts';
import type { NotMeasured } from '../../report/result/warning.ts';
import { longestRoundTripMs } from '../../systems/distance/placement.ts';
import { startConfigProcess } from '../configured/simulate-config.ts';
import type { RateOffer } from './offer-rate.ts';

/** The systems and workloads to load. `steps` is the number of rates after the first that was too high. */
export interface LoadStudy extends Pick<RateOffer, 'settings' | 'times' | 'seed'> {
  readonly cases: readonly Pick<RateOffer, 'system' | 'load'>[];
  readonly steps: number;
  readonly hangMs: number;
}

type Points = SimulatedCurve['points'][number][];

/** Bounds the time and the memory of one rate. An operation counts with its value and 2 KiB. */
const maxBytes = 256 * 1_048_576;

/** Measures a curve for each case. A faulty case gets none, and is named in `leftOut`. Rejects with `Interrupted`. */
export async function measureCurves(
  { children, progress }: Pick<BenchRun, 'children' | 'progress'>,
  study: LoadStudy,
): Promise<{ readonly load: SimulatedLoad; readonly leftOut: readonly NotMeasured[] }> {
  const results = study.cases.map((one) => ({ ...one, points: [] as Points, leftOut: [] as NotMeasured[] }));
  const waiting = [...results];
  const work = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const { system, load, points, leftOut } = next;
      const names = { system: system.name, workload: load.workload };
      progress.begin(`virtual time: ${system.name}, ${load.workload}, rising rates`);
      try {
        const start = (): RequestChild<ConfigRequests> => startConfigProcess('the simulation', study.hangMs);
        await children.using(start, (child) => findLimit(child, { system, load }, study, points));
      } catch (error) {
        if (children.interrupted) throw new Interrupted('the command was interrupted');
        const { kind, of, message } = error instanceof Fault ? error : new Fault('threw', (error as Error).message);
        const what = `higher rates of ${system.name}, ${load.workload}`;
        // Code that is merely slow needs long for many operations, and keeps the points that it has.
        if (kind === 'hung') leftOut.push({ what, why: `In virtual time, ${message}. A longer --hang-timeout may help.` });
        else leftOut.push({ what, why: `in virtual time, ${message}`, fault: { of, name: names[of], kind } });
      }
      progress.done();
    }
  };
  progress.expect(results.length, 5);
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  const curves = results
    .filter(({ points, leftOut }) => points.length > 0 && leftOut.every(({ fault }) => fault === undefined))
    .map(({ system, load, points }) => ({
      system: system.name,
      workload: load.workload,
      points: points.toSorted((a, b) => a.offeredPerSecond - b.offeredPerSecond),
    }));
  return { load: { settings: study.settings, curves }, leftOut: results.flatMap(({ leftOut }) => leftOut) };
}

async function findLimit(
  child: RequestChild<ConfigRequests>,
  subject: LoadStudy['cases'][number],
  { settings, times, seed, steps, hangMs }: LoadStudy,
  points: Points,
): Promise<void> {
  const commitMs = (settings.distance ? longestRoundTripMs(settings.distance) : 2) + 2 * settings.syncMs;
  // A rate runs for many commits, and a low one until there are enough operations.
  const secondsAt = (rate: number): number => Math.max(1, (50 * commitMs) / 1000, Math.min(20, 1000 / rate));
  const keepsUp = async (ratePerSecond: number): Promise<boolean> => {
    const offer = { ...subject, settings, times, seed, ratePerSecond, seconds: secondsAt(ratePerSecond) };
    points.push(await child.askWithin(hangMs, 'offer', offer));
    return points.at(-1)?.isSustained === true;
  };
  let [low, high] = [0, firstRate];
  for (; await keepsUp(high); [low, high] = [high, 2 * high])
    if (2 * high * 1.5 * secondsAt(2 * high) * (settings.valueBytes + 2048) > maxBytes) return;
  // The steps count from the first rate that is sustained, and end once they would change less than a hundredth.
  for (let step = 0; step < steps && high - low > Math.max(0.5, high / 100); step += low === 0 ? 0 : 1) {
    const middle = (low + high) / 2;
    if (await keepsUp(middle)) low = middle;
    else high = middle;
  }
}
