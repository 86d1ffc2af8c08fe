import type { Host } from '@quorate/interface';
import { pause } from '../waits.ts';

/** An attempt that starts later than this before the deadline could be cut off, which would leave its outcome unknown. */
export const minAttemptMs = 500;
const maxBackoffMs = 200;

/** Waits after an attempt that began at `startMs` has lost a race, so that the nodes do not collide again. */
export function backOff(host: Host, startMs: number, attempt: number): Promise<void> {
  return pause(host, host.random() * Math.min((host.monotonicMs() - startMs) * Math.min(attempt, 3), maxBackoffMs));
}
