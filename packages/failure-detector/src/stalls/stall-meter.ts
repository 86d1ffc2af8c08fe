import { resolveOptions } from '@quorate/interface';
import type { GivenOptions } from '@quorate/interface';
import { timeRange } from '../option-ranges.ts';

/** The options of {@link stallMeter}. */
export interface StallMeterOptions {
  /**
   * The interval at which the host calls `tick`. Default 100; above 0, up to a day. A stall is measured from the previous tick,
   * so its length may be overestimated by this much.
   */
  readonly tickMs: number;
  /**
   * How late a tick may be before it counts as a stall. Default 50; above 0, up to a day. Choose more than the usual delay of the
   * host's timers.
   */
  readonly toleranceMs: number;
}

/** The defaults of {@link StallMeterOptions}. */
export const defaultStallMeterOptions: StallMeterOptions = Object.freeze({ tickMs: 100, toleranceMs: 50 });

/** A period during which this process did not run, on its host's monotonic clock. */
export interface Stall {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Detects stalls of this process from late ticks. */
export interface StallMeter {
  /**
   * Call this every `tickMs`. If the tick is late, it returns the stall; pass that to `stalled` of every detector before any
   * other call.
   */
  tick(nowMs: number): Stall | undefined;
}

/**
 * Creates a meter that detects stalls of this process. While a process is suspended, collecting garbage or blocked in a long
 * loop, it reads no heartbeats, and must not suspect its peers for that. Throws `RangeError` (`E_USAGE`) on invalid options.
 */
export function stallMeter(given: GivenOptions<Partial<StallMeterOptions>> = {}): StallMeter {
  const rules = { tickMs: timeRange, toleranceMs: timeRange };
  const options = resolveOptions<StallMeterOptions>({ of: 'stallMeter', defaults: defaultStallMeterOptions, rules }, given);
  const limitMs = options.tickMs + options.toleranceMs;
  let last: number | undefined;
  return {
    tick(nowMs) {
      const fromMs = last;
      last = nowMs;
      return fromMs === undefined || nowMs - fromMs <= limitMs ? undefined : { fromMs, untilMs: nowMs };
    },
  };
}
