import { setTimeout as sleep } from 'node:timers/promises';
import { encodeIntoCompressedBase64 } from 'hdr-histogram-js';
import { arrivalsOf } from '../measure/load/arrivals.ts';
import { CallTally } from '../measure/load/call-tally.ts';
import { newHistogram, recordMs } from '../measure/load/histogram.ts';
import type { Random } from '../measure/statistics/random.ts';
import { reasonOf } from './remote-load.ts';
import type { RemoteLoad } from './remote-load.ts';
import type { Generator, LoadSettings } from './remote-result.ts';

/** The most distinct reasons for failures that a result lists. */
const maxReasons = 10;
/** Without a pause, a closed loop would spin on a cluster that refuses at once. */
const pauseAfterFailureMs = 10;
const pollMs = 50;

const wallMs = (): number => performance.timeOrigin + performance.now();

/**
 * Runs a load, and records it in intervals that begin at multiples of their length on the wall clock, so that those of different
 * generators line up. An operation counts for the interval in which it ends. If the load ends early, only complete intervals are returned.
 */
export async function driveLoad(
  load: Pick<RemoteLoad, 'operation' | 'isSpent'>,
  { inFlight, rate, seconds, intervalSeconds }: LoadSettings,
  { warmUpSeconds, random, signal }: { readonly warmUpSeconds: number; readonly random: Random; readonly signal: AbortSignal },
): Promise<Pick<Generator, 'intervals' | 'reasons' | 'busyShare'>> {
  const intervalMs = intervalSeconds * 1000;
  const intervals = Array.from({ length: Math.ceil(seconds / intervalSeconds) }, () => ({
    failed: 0,
    latency: newHistogram(),
    tally: new CallTally(),
  }));
  const beganMs = wallMs();
  const fromMs = Math.ceil((beganMs + warmUpSeconds * 1000) / intervalMs) * intervalMs;
  let untilMs = fromMs + intervals.length * intervalMs;
  const arrivals = rate === 0 ? undefined : arrivalsOf({ ratePerSecond: rate, arrivals: 'exponential' }, random);
  const reasons = new Map<string, number>();
  const positionAt = (ms: number): number => Math.floor((ms - fromMs) / intervalMs);
  const isOver = (): boolean => {
    if (signal.aborted || load.isSpent()) untilMs = Math.min(untilMs, wallMs());
    return wallMs() >= untilMs;
  };
  const worker = async (slot: number): Promise<void> => {
    for (;;) {
      // An arrival that finds every slot busy is sent late, and its latency still counts from when it was due.
      const dueMs = arrivals === undefined ? wallMs() : beganMs + arrivals();
      while (wallMs() < dueMs && !isOver()) await sleep(Math.min(pollMs, dueMs - wallMs()));
      if (isOver()) return;
      try {
        const operation = await load.operation(slot);
        const now = wallMs();
        const interval = intervals[positionAt(now)];
        if (interval !== undefined) recordMs(interval.latency, now - dueMs);
        if (operation !== undefined) interval?.tally.add(operation, now - dueMs);
      } catch (error) {
        // An operation that hangs beyond the end must not go uncounted.
        const interval = intervals[Math.min(positionAt(wallMs()), intervals.length - 1)];
        if (interval !== undefined) interval.failed++;
        const reason = reasons.size < maxReasons || reasons.has(reasonOf(error)) ? reasonOf(error) : 'other reasons';
        reasons.set(reason, (reasons.get(reason) ?? 0) + 1);
        await sleep(pauseAfterFailureMs);
      }
    }
  };
  const before = performance.eventLoopUtilization();
  await Promise.all(Array.from({ length: inFlight }, (_, slot) => worker(slot)));
  return {
    busyShare: performance.eventLoopUtilization(before).utilization,
    reasons: [...reasons].map(([reason, count]) => ({ reason, count })),
    intervals: intervals.slice(0, Math.max(0, positionAt(untilMs))).map(({ failed, latency, tally }, position) => ({
      atSeconds: (fromMs + position * intervalMs) / 1000,
      succeeded: latency.totalCount,
      failed,
      latency: encodeIntoCompressedBase64(latency),
      ...tally.samples(),
    })),
  };
}
