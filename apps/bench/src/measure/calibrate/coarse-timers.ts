import type { CoarseTimers } from '../../report/result/machine.ts';
import { machineClock } from '../../studies/detectors/machine-clock.ts';
import { DelayLine } from '../../systems/distance/delay-line.ts';
import { quantile } from '../statistics/median.ts';

/** A timer of 1 ms takes little more than that on Linux, and up to 15.6 ms on Windows. */
const coarseFromMs = 4;

/**
 * Measures this machine's timers, and returns undefined if they are precise. Otherwise it also measures what the given round trips take.
 * The bench does not poll the clock in place of a coarse timer, because that would use the CPU time that it measures.
 */
export async function measureCoarseTimers(roundTripsMs: readonly number[]): Promise<CoarseTimers | undefined> {
  const ticksMs = await timesOf(16, () => new Promise((resolve) => setTimeout(resolve, 1)));
  // A busy machine delays some timers, whereas a coarse clock delays nearly all.
  if (quantile(ticksMs, 0.25) < coarseFromMs) return undefined;
  const roundTrips = [...new Set(roundTripsMs)].filter((askedMs) => askedMs > 0).map(measureRoundTrip);
  return { tickMs: quantile(ticksMs, 0.5), roundTrips: await Promise.all(roundTrips) };
}

async function measureRoundTrip(askedMs: number): Promise<CoarseTimers['roundTrips'][number]> {
  const oneWay = (): Promise<void> => new Promise((resolve) => new DelayLine().add(machineClock() + askedMs / 2, resolve));
  return { askedMs, tookMs: quantile(await timesOf(5, () => oneWay().then(oneWay)), 0.5) };
}

async function timesOf(count: number, wait: () => Promise<void>): Promise<readonly number[]> {
  const timesMs: number[] = [];
  while (timesMs.length < count) {
    const beganMs = machineClock();
    await wait();
    timesMs.push(machineClock() - beganMs);
  }
  return timesMs;
}
