import { resolveOptions } from '@quorate/interface';
import type { GivenOptions, DetectorStrategy, OptionTable } from '@quorate/interface';
import { createDetector } from '../detector/detector.ts';
import type { Estimator } from '../detector/estimator.ts';
import { exponential, logarithm } from '../logarithm.ts';
import { timeRange, windowRange } from '../option-ranges.ts';
import { SampleWindow } from './sample-window.ts';

/** The options of {@link phiAccrual}. */
export interface PhiAccrualOptions {
  /**
   * The value of φ at which a peer is suspected. Default 8; from 0.1 to 200. If the model were exact, 8 would mean one false
   * suspicion in 10^8 heartbeats with `exponential`, and one in 10^7 with `normal`, whose tail is approximated.
   */
  readonly threshold: number;
  /**
   * The assumed distribution of the time between heartbeats. `normal`: most intervals are near the mean (Hayashibara). `exponential`:
   * intervals of many times the mean are likely, as with gossip (Cassandra); detects crashes later and makes fewer mistakes. Default
   * `normal`.
   */
  readonly distribution: 'normal' | 'exponential';
  /** The number of intervals that are stored: an integer from 1 to 100 000. Default 1000. Each takes 8 bytes per peer. */
  readonly window: number;
  /**
   * The lower limit of the standard deviation, so that the detector does not overreact on a quiet network. Default 100; above 0, up to a
   * day.
   */
  readonly minStdDevMs: number;
  /**
   * Additional silence to tolerate beyond what the stored intervals predict, for example for garbage collection or a lost
   * heartbeat. Default 0; from 0, up to a day.
   */
  readonly acceptablePauseMs: number;
  /** The assumed interval until real ones are known, with a quarter of it as its standard deviation. Default 1000; above 0, up to a day. */
  readonly firstIntervalMs: number;
  /** The timeout for a peer's first heartbeat, unless `expect` gives another one. Default 5000; above 0, up to a day. */
  readonly firstTimeoutMs: number;
}

/** The defaults of {@link PhiAccrualOptions}. */
export const defaultPhiAccrualOptions: PhiAccrualOptions = Object.freeze({
  threshold: 8,
  distribution: 'normal',
  window: 1000,
  minStdDevMs: 100,
  acceptablePauseMs: 0,
  firstIntervalMs: 1000,
  firstTimeoutMs: 5000,
});

/**
 * Creates the φ accrual strategy (Hayashibara). φ is −log10 of the probability that a live peer stays silent this long, estimated
 * from the intervals between its heartbeats. `suspicion` returns φ. Throws `RangeError` (`E_USAGE`) on invalid options.
 */
export function phiAccrual(given: GivenOptions<Partial<PhiAccrualOptions>> = {}): DetectorStrategy {
  const options = resolveOptions(table, given);
  const { threshold, distribution, firstTimeoutMs } = options;
  const model = distribution === 'normal' ? normal(threshold) : memoryless(threshold);
  const strategy = { threshold, firstTimeoutMs, estimator: () => estimatorOf(options, model) };
  return { name: nameOf(options), create: (onChange) => createDetector(strategy, onChange) };
}

const table: OptionTable<PhiAccrualOptions> = {
  of: 'phiAccrual',
  defaults: defaultPhiAccrualOptions,
  rules: {
    threshold: { from: 0.1, upTo: 200 },
    distribution: { oneOf: ['normal', 'exponential'] },
    window: windowRange,
    minStdDevMs: timeRange,
    acceptablePauseMs: { from: 0, upTo: timeRange.upTo },
    firstIntervalMs: timeRange,
    firstTimeoutMs: timeRange,
  },
};

function nameOf({ threshold, distribution, minStdDevMs, acceptablePauseMs }: PhiAccrualOptions): string {
  const spread = distribution === 'normal' ? `, σ ≥ ${minStdDevMs} ms` : '';
  return `phi ${threshold} ${distribution}${spread}${acceptablePauseMs > 0 ? `, pause ${acceptablePauseMs} ms` : ''}`;
}

/** Computes φ of a silence, and the silence at which φ reaches the threshold. */
interface Model {
  phi(silentMs: number, mean: number, deviation: number): number;
  limit(mean: number, deviation: number): number;
}

const ln10 = Math.LN10;

// The logistic approximation of the normal distribution, P(later) = 1 / (1 + e^x), which is off by at most 0.00014.
function normal(threshold: number): Model {
  const limit = deviations(softplusInverse(threshold * ln10));
  return {
    phi: (silentMs, mean, deviation) => softplus(logisticArgument((silentMs - mean) / deviation)) / ln10,
    limit: (mean, deviation) => mean + limit * deviation,
  };
}

// P(later) = e^(−t / mean), so φ rises linearly with time.
function memoryless(threshold: number): Model {
  return {
    phi: (silentMs, mean) => Math.max(0, silentMs) / mean / ln10,
    limit: (mean) => threshold * ln10 * mean,
  };
}

function logisticArgument(y: number): number {
  return y * (1.5976 + 0.070566 * y * y);
}

/**
 * Solves logisticArgument(y) = x for y by Newton's method. The start value lies beyond the root, so that the iteration converges
 * monotonically.
 */
function deviations(x: number): number {
  let y = x / 1.5976;
  for (let round = 0; round < 100; round++) y -= (logisticArgument(y) - x) / (1.5976 + 3 * 0.070566 * y * y);
  return y;
}

/** Computes ln(1 + e^x) without overflow. */
function softplus(x: number): number {
  const tail = exponential(-Math.min(100, Math.abs(x)));
  return Math.max(0, x) + (tail < 1e-8 ? tail : logarithm(1 + tail));
}

/** Returns the x for which softplus(x) = value, which is ln(e^value − 1). */
function softplusInverse(value: number): number {
  return value + logarithm(1 - exponential(-value));
}

function estimatorOf(options: PhiAccrualOptions, model: Model): Estimator {
  const { minStdDevMs, acceptablePauseMs, firstIntervalMs } = options;
  const gaps = new SampleWindow(options.window);
  gaps.add(firstIntervalMs * 0.75);
  gaps.add(firstIntervalMs * 1.25);
  let last: number | undefined;
  const deviation = (): number => Math.max(minStdDevMs, Math.sqrt(gaps.variance));
  return {
    get intervalMs() {
      return gaps.mean;
    },
    beat(atMs, _sequence, counts) {
      if (counts && last !== undefined) gaps.add(atMs - last);
      last = atMs;
      return atMs + acceptablePauseMs + model.limit(gaps.mean, deviation());
    },
    level: (silentMs) => model.phi(silentMs - acceptablePauseMs, gaps.mean, deviation()),
  };
}
