import { resolveOptions } from '@quorate/interface';
import type { GivenOptions, DetectorStrategy } from '@quorate/interface';
import { createDetector } from '../detector/detector.ts';
import type { Estimator } from '../detector/estimator.ts';
import { timeRange } from '../option-ranges.ts';

/** The options of {@link fixedTimeout}. */
export interface FixedTimeoutOptions {
  /**
   * The longest allowed silence of a peer, unless `expect` gives another one. Default 1000; above 0, up to a day. Choose at least three
   * intervals plus the longest delay: below two intervals a single lost heartbeat causes a suspicion.
   */
  readonly timeoutMs: number;
}

/** The defaults of {@link FixedTimeoutOptions}. */
export const defaultFixedTimeoutOptions: FixedTimeoutOptions = Object.freeze({ timeoutMs: 1000 });

/**
 * Creates the strategy that suspects a peer after a fixed time without a heartbeat. `expect` can give each peer its own timeout.
 * It keeps no history, so it suits many thousands of sessions. `suspicion` is the elapsed fraction of the timeout, and the
 * threshold is 1. Throws `RangeError` (`E_USAGE`) on invalid options.
 *
 * @example
 * ```ts
 * const detector = fixedTimeout({ timeoutMs: 1000 }).create<string>();
 * detector.expect('n2', 0);
 * detector.heartbeat('n2', 400);
 * detector.expired(1400); // ['n2']
 * ```
 */
export function fixedTimeout(given: GivenOptions<Partial<FixedTimeoutOptions>> = {}): DetectorStrategy {
  const options = resolveOptions<FixedTimeoutOptions>(
    { of: 'fixedTimeout', defaults: defaultFixedTimeoutOptions, rules: { timeoutMs: timeRange } },
    given,
  );
  const strategy = { threshold: 1, firstTimeoutMs: options.timeoutMs, estimator: timeoutOf };
  return {
    name: `fixed ${options.timeoutMs} ms`,
    create: (onChange) => createDetector(strategy, onChange),
  };
}

function timeoutOf(timeoutMs: number): Estimator {
  return {
    beat: (atMs) => atMs + timeoutMs,
    intervalMs: timeoutMs,
    level: (silentMs, allowedMs) => silentMs / allowedMs,
  };
}
