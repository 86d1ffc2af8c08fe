import { resolveOptions } from '@quorate/interface';
import type { GivenOptions, DetectorStrategy } from '@quorate/interface';
import { ArrivalEstimate } from './arrival-estimate.ts';
import { createDetector } from '../detector/detector.ts';
import type { Estimator } from '../detector/estimator.ts';
import { timeRange, windowRange } from '../option-ranges.ts';

/** The options of {@link chen}. */
export interface ChenOptions {
  /**
   * The interval at which a peer sends heartbeats (η). Default 100; above 0, up to a day. It must match the real interval,
   * because all estimates depend on it.
   */
  readonly intervalMs: number;
  /**
   * How late a heartbeat may be (α). Default 200; above 0, up to a day. To tolerate two lost heartbeats it must be at least two
   * intervals, or three if peers do not number their heartbeats. The paper derives it from the desired detection time and rate of
   * false suspicions.
   */
  readonly marginMs: number;
  /** The number of arrivals that the estimate uses: an integer from 1 to 100 000. Default 1000. Each takes 8 bytes per peer. */
  readonly window: number;
  /** The timeout for a peer's first heartbeat, unless `expect` gives another one. Default 5000; above 0, up to a day. */
  readonly firstTimeoutMs: number;
}

/** The defaults of {@link ChenOptions}. */
export const defaultChenOptions: ChenOptions = Object.freeze({
  intervalMs: 100,
  marginMs: 200,
  window: 1000,
  firstTimeoutMs: 5000,
});

/**
 * Creates the NFD-E strategy of Chen, Toueg and Aguilera (2002). A heartbeat is overdue a constant margin after its expected
 * arrival, however late the previous one was. A heartbeat that arrives when the next one is already overdue does not restore
 * trust. `suspicion` is the elapsed fraction of the allowed silence, and the threshold is 1. Throws `RangeError` (`E_USAGE`) on
 * invalid options.
 */
export function chen(given: GivenOptions<Partial<ChenOptions>> = {}): DetectorStrategy {
  const rules = { intervalMs: timeRange, marginMs: timeRange, window: windowRange, firstTimeoutMs: timeRange };
  const options = resolveOptions<ChenOptions>({ of: 'chen', defaults: defaultChenOptions, rules }, given);
  const { intervalMs, marginMs, window, firstTimeoutMs } = options;
  const estimator = (): Estimator => {
    const estimate = new ArrivalEstimate(intervalMs, window);
    return {
      intervalMs,
      beat: (atMs, sequence, counts) => estimate.arrived(estimate.slotOf(atMs, sequence), atMs, counts) + marginMs,
      level: (silentMs, allowedMs) => silentMs / allowedMs,
    };
  };
  const strategy = { threshold: 1, firstTimeoutMs, estimator };
  return { name: `chen ${marginMs} ms`, create: (onChange) => createDetector(strategy, onChange) };
}
