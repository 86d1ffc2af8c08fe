import type { InvariantName, SimulationContext } from '@quorate/simulator';
import type { HealthMark } from './health-marks.ts';

/** What all parts of the health workload share. */
export interface Setting extends SimulationContext {
  readonly violate: (invariant: InvariantName, text: string) => void;
  readonly count: (mark: HealthMark) => void;
  /** Returns a new sequence of random numbers. Call it only while the workload is being built. */
  readonly newRandom: () => () => number;
  /** Runs a function after this much virtual time, outside any process. */
  readonly later: (delayMs: number, run: () => void) => void;
}
