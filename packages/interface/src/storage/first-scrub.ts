/**
 * Returns the delay of a process's first scrub. Nothing records when the last pass ended, so a whole interval would leave a member that
 * restarts more often without any. The delay only keeps the scrub out of the way of the start.
 */
export function firstScrubDelayMs(intervalMs: number): number {
  return Math.min(intervalMs, Math.max(1000, intervalMs / 10), 60_000);
}
