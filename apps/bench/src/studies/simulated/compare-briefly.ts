import { commits, failovers, placements } from './compare-simulated.ts';
import type { Comparison } from './compare-simulated.ts';
import { finalizeWaitMs } from './failover-delay.ts';
import { fiveRegions } from './regions.ts';
import type { SimulatedAnswers } from './simulated-result.ts';
import { plainVariants } from './variants.ts';
import { defaultTimes } from './variant-parts.ts';
import { valueBytes } from '../virtual/experiment.ts';

/** The default seed and trial count of `compare --simulated`, so that both commands report the same medians. */
const seed = 1;
const trials = 10;
/** The cluster size: five members, the same as in the measurements across regions. */
const sizes = [fiveRegions.names.length];

/** Runs the short comparison in virtual time that the summary of `compare` shows. It takes a few seconds. */
export function* compareBriefly(version: string): Comparison<SimulatedAnswers> {
  const { electionTimeoutMs, heartbeatMs, delayMs } = defaultTimes;
  const cases = { variants: plainVariants, sizes, seed };
  return {
    version,
    seed,
    settings: { valueBytes, failoverTrials: trials, electionTimeoutMs, heartbeatMs, finalizeWaitMs, delayMs },
    commits: yield* commits({ ...cases, together: [1] }),
    failovers: yield* failovers({ ...cases, trials }),
    regions: { ...fiveRegions, placements: yield* placements(seed) },
  };
}
