import { resolveOptions } from '@quorate/interface';
import type { GivenOptions, DetectorStrategy, OptionTable } from '@quorate/interface';
import { ArrivalEstimate } from './arrival-estimate.ts';
import { createDetector } from '../detector/detector.ts';
import type { Estimator } from '../detector/estimator.ts';
import { timeRange, windowRange } from '../option-ranges.ts';

/** The options of {@link bertier}. */
export interface BertierOptions {
  /**
   * The interval at which a peer sends heartbeats (η). Default 100; above 0, up to a day. It must match the real interval,
   * because all estimates depend on it.
   */
  readonly intervalMs: number;
  /** The number of arrivals that the estimate uses: an integer from 1 to 100 000. Default 1000. Each takes 8 bytes per peer. */
  readonly window: number;
  /** β, the weight of the estimated delay in the margin. Default 1; from 0, up to 100. */
  readonly delayWeight: number;
  /**
   * φ, the weight of the estimated variation in the margin. Default 4; above 0, up to 100. A lower value detects crashes sooner and makes
   * more mistakes.
   */
  readonly variationWeight: number;
  /** γ, how much one arrival changes the estimates. Default 0.1; above 0, up to 1. A higher value forgets a burst of delays sooner. */
  readonly gain: number;
  /** The margin after the first heartbeat, before it adapts. Default 200; above 0, up to a day. */
  readonly firstMarginMs: number;
  /** The timeout for a peer's first heartbeat, unless `expect` gives another one. Default 5000; above 0, up to a day. */
  readonly firstTimeoutMs: number;
}

/** The defaults of {@link BertierOptions}. */
export const defaultBertierOptions: BertierOptions = Object.freeze({
  intervalMs: 100,
  window: 1000,
  delayWeight: 1,
  variationWeight: 4,
  gain: 0.1,
  firstMarginMs: 200,
  firstTimeoutMs: 5000,
});

/**
 * Creates the adaptive strategy of Bertier, Marin and Sens (Implementation and performance evaluation of an adaptable failure
 * detector, DSN 2002). It adds to Chen's estimate of the next arrival a margin α = β · delay + φ · var, which adapts like TCP's
 * retransmission timeout (Jacobson 1988): every heartbeat moves both estimates by γ times its error. The defaults are the
 * paper's: β = 1, φ = 4, γ = 0.1.
 *
 * Of all strategies it detects crashes soonest and makes the most false suspicions; a lost heartbeat nearly always causes one.
 * `suspicion` is the elapsed fraction of the allowed silence, and the threshold is 1. The strategy's name is `bertier β/φ/γ`.
 * Throws `RangeError` (`E_USAGE`) on invalid options.
 */
export function bertier(given: GivenOptions<Partial<BertierOptions>> = {}): DetectorStrategy {
  const options = resolveOptions(table, given);
  const strategy = { threshold: 1, firstTimeoutMs: options.firstTimeoutMs, estimator: () => estimatorOf(options) };
  return {
    name: `bertier ${options.delayWeight}/${options.variationWeight}/${options.gain}`,
    create: (onChange) => createDetector(strategy, onChange),
  };
}

const table: OptionTable<BertierOptions> = {
  of: 'bertier',
  defaults: defaultBertierOptions,
  rules: {
    intervalMs: timeRange,
    window: windowRange,
    delayWeight: { from: 0, upTo: 100 },
    variationWeight: { above: 0, upTo: 100 },
    gain: { above: 0, upTo: 1 },
    firstMarginMs: timeRange,
    firstTimeoutMs: timeRange,
  },
};

/**
 * The estimates of Bertier, Marin, Sens 2002, §4, in the paper's order: error = A − EA − delay; delay += γ · error; var += γ · (|error| −
 * var); α = β · delay + φ · var.
 */
function estimatorOf(options: BertierOptions): Estimator {
  const { intervalMs, delayWeight, variationWeight, gain } = options;
  const estimate = new ArrivalEstimate(intervalMs, options.window);
  let delay = 0;
  let variation = options.firstMarginMs / variationWeight;
  const learn = (slot: number, atMs: number): void => {
    const expected = estimate.expected(slot);
    if (expected === undefined || !estimate.isNewer(slot)) return;
    const error = atMs - expected - delay;
    delay += gain * error;
    variation += gain * (Math.abs(error) - variation);
  };
  return {
    intervalMs,
    beat(atMs, sequence, counts) {
      const slot = estimate.slotOf(atMs, sequence);
      if (counts) learn(slot, atMs);
      return estimate.arrived(slot, atMs, counts) + delayWeight * delay + variationWeight * variation;
    },
    level: (silentMs, allowedMs) => silentMs / allowedMs,
  };
}
