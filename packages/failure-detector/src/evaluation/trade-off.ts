import type { DetectorStrategy } from '@quorate/interface';
import { type DetectionQuality, measureQuality } from './detection-quality.ts';
import { generateTrace, type TraceSize } from '../traces/generate-trace.ts';
import { replayTrace } from './replay.ts';
import type { Scenario } from '../traces/scenarios.ts';

/** The strategies, scenarios and intervals that {@link tradeOff} compares. */
export interface TradeOffSetup extends Omit<TraceSize, 'intervalMs'> {
  readonly scenarios: readonly Scenario[];
  /** The heartbeat intervals (η) to compare. The interval determines the number of messages. */
  readonly intervalsMs: readonly number[];
  /** Returns the strategies to compare at one heartbeat interval. */
  readonly strategies: (intervalMs: number) => readonly DetectorStrategy[];
  /** The random source, which returns uniform numbers in [0, 1). The same numbers give the same rows. */
  readonly chance: () => number;
}

/** The quality of one strategy in one scenario at one heartbeat interval. */
export interface TradeOffRow extends DetectionQuality {
  readonly scenario: string;
  readonly strategy: string;
  readonly intervalMs: number;
}

/**
 * Compares strategies by accuracy, speed of detection and number of messages. All strategies see the same arrivals. The rows are ordered by
 * scenario, interval and strategy. Throws `E_USAGE` if a scenario or a size is out of range.
 */
export function tradeOff(setup: TradeOffSetup): readonly TradeOffRow[] {
  return setup.scenarios.flatMap((scenario) =>
    setup.intervalsMs.flatMap((intervalMs) => {
      const trace = generateTrace(scenario, { ...setup, intervalMs }, setup.chance);
      return setup.strategies(intervalMs).map((strategy) => {
        const quality = measureQuality(trace, replayTrace(trace, strategy));
        return { scenario: scenario.name, strategy: strategy.name, intervalMs, ...quality };
      });
    }),
  );
}
