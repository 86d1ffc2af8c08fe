import { at } from '@quorate/interface';
import type { Forward } from '@quorate/runtime';
import type { SequenceList } from './run-builder.ts';
import type { Waiters } from './waiters.ts';

/** The largest time that fits into the 32 bits on the wire. */
const maxTimeoutMs = 0xffff_ffff;
/** Deadlines that differ by at most this travel as one. That is the usual case, because most calls have the same timeout. */
const sameMs = 10;

/** Returns the `timeoutsMs` of a batch that is forwarded now. */
export function timeoutsOf({ wantedUntil, mask }: Waiters, batch: SequenceList, nowMs: number): readonly number[] {
  let [earliestMs, latestMs] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (let i = 0; i < batch.length; i++) {
    const deadlineMs = wantedUntil[batch.at(i) & mask] as number;
    if (deadlineMs < earliestMs) earliestMs = deadlineMs;
    if (deadlineMs > latestMs) latestMs = deadlineMs;
  }
  if (latestMs <= earliestMs + sameMs) return [timeLeft(latestMs, nowMs)];
  return Array.from({ length: batch.length }, (_, i) => timeLeft(at(wantedUntil, batch.at(i) & mask), nowMs));
}

function timeLeft(deadlineMs: number, nowMs: number): number {
  return Math.min(Math.max(Math.ceil(deadlineMs - nowMs), 0), maxTimeoutMs);
}

/** Returns the time that a forwarded command had left when it was sent. Earlier releases do not tell. */
export function timeoutAt({ timeoutsMs }: Forward, position: number): number {
  return timeoutsMs?.[position] ?? timeoutsMs?.[0] ?? Number.POSITIVE_INFINITY;
}
