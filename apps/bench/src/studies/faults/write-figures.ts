import { quantile } from '../../measure/statistics/median.ts';
import { outageMs } from '../../report/result/fault-study.ts';
import type { FaultFigures } from '../../report/result/fault-study.ts';
import { rounded } from '../virtual/experiment.ts';

/** An operation. It has no end if it was still waiting when the run ended. A probe is sent in addition to the rate. */
export interface Sent {
  readonly sentMs: number;
  readonly endedMs: number | null;
  readonly isRead?: boolean;
  readonly isProbe?: boolean;
}

/** The beginning and the end of the fault, and the end of the run. */
type Times = Readonly<Record<'fromMs' | 'toMs' | 'endMs', number>>;

/** Derives the figures that clients see from the operations of a run, in the order in which they were sent. */
export function writeFigures(
  sent: readonly Sent[],
  { fromMs, toMs, endMs }: Times,
): Pick<FaultFigures, 'availability' | 'pauseMs' | 'p99Ms' | 'operationsPerSecond'> {
  const all = sent.map((one) => ({ ...one, endedMs: one.endedMs ?? endMs })).filter(({ endedMs }) => endedMs >= fromMs);
  // Reads that go on must not hide that writes have stopped.
  const writes = all.filter(({ isRead }) => isRead !== true);
  const affected = writes.length > 0 ? writes : all;
  let [pauseMs, outagesMs, lastMs] = [0, 0, fromMs];
  const byEnd = affected.toSorted((a, b) => a.endedMs - b.endedMs);
  const regular = all.filter(({ isProbe }) => isProbe !== true);
  let served = regular.filter(({ endedMs }) => endedMs < toMs);
  let oldest = 0;
  for (const { endedMs } of byEnd) {
    // A pause begins with the last success, or with the next write if none was waiting then.
    while (oldest < affected.length && (affected[oldest]?.endedMs ?? 0) < endedMs) oldest++;
    const beganMs = Math.max(lastMs, affected[oldest]?.sentMs ?? 0);
    pauseMs = Math.max(pauseMs, endedMs - beganMs);
    lastMs = endedMs;
    if (endedMs - beganMs <= outageMs) continue;
    outagesMs += Math.max(0, Math.min(endedMs, toMs) - beganMs);
    // The backlog of an outage is served at once, and would hide the outage from the throughput.
    served = served.filter((one) => one.sentMs >= endedMs || one.endedMs < endedMs);
  }
  const latenciesMs = regular.map(({ sentMs, endedMs }) => endedMs - sentMs);
  return {
    availability: rounded(1 - outagesMs / (toMs - fromMs)),
    pauseMs: rounded(pauseMs),
    p99Ms: rounded(quantile(latenciesMs, 0.99)),
    operationsPerSecond: rounded((1000 * served.length) / (toMs - fromMs)),
  };
}

/** Returns the highest latency among the operations that were sent in each `stepMs` since the fault began, or 0 if none was sent. */
export function slowestByTime(sent: readonly Sent[], { fromMs, endMs }: Times, stepMs: number): readonly number[] {
  const slowestMs = Array.from({ length: Math.floor((endMs - fromMs) / stepMs) }, () => 0);
  for (const { sentMs, endedMs } of sent) {
    const step = Math.floor((sentMs - fromMs) / stepMs);
    if (step in slowestMs) slowestMs[step] = Math.max(slowestMs[step] ?? 0, Math.ceil((endedMs ?? endMs) - sentMs));
  }
  return slowestMs;
}
