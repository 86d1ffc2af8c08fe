import type { OptionRule } from '../validation/options.ts';

/** The option rule for a core's timeouts and intervals: more than 0 ms, and at most one hour. */
export const coreTime: OptionRule = { above: 0, upTo: 3_600_000 };

/**
 * Returns an option problem unless `heartbeatMs` is below half of `electionTimeoutMs`. Otherwise one lost heartbeat would make
 * followers give up on a healthy leader.
 */
export function heartbeatProblems(options: { readonly electionTimeoutMs: number; readonly heartbeatMs: number }): string[] {
  const { electionTimeoutMs, heartbeatMs } = options;
  if (heartbeatMs < electionTimeoutMs / 2) return [];
  return [`heartbeatMs must be less than half of electionTimeoutMs (${electionTimeoutMs}), but is ${heartbeatMs}`];
}
