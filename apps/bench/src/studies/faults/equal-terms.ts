import type { SystemDescription } from '../../config/describe-config.ts';
import type { Times } from '../simulated/variants.ts';
import { partsForFailover } from '../timeouts/timed-parts.ts';
import { simulatedParts } from '../virtual/simulated-parts.ts';
import { equalTimers, toleranceOf } from './tolerance.ts';

/** The timers that a system gets, and the silence of its leader that the system then tolerates. */
interface Terms {
  readonly timers: Times;
  readonly toleranceMs: number | undefined;
}

const known = new Map<string, Terms>();

/**
 * Chooses the timers with which a system tolerates a silent leader for the given election timeout. The system keeps the given timers with
 * `sameTimers`, and if it ignores or refuses others. It runs in a child process. Rejects with a `Fault`.
 */
export async function equalTerms(system: SystemDescription, voters: number, given: Times, sameTimers = false): Promise<Terms> {
  const key = JSON.stringify([system, voters, given, sameTimers]);
  const measure = async (timers: Times): Promise<Terms> => {
    const { of: parts } = await simulatedParts(system, voters, timers);
    return { timers, toleranceMs: toleranceOf({ parts, voters, ...timers }) };
  };
  let terms = known.get(key);
  if (terms !== undefined) return terms;
  terms = await measure(given);
  // A timer with a fixed or a widely spread part may miss by more than a twentieth, and is then corrected again.
  for (const allowed of sameTimers ? [] : [0.005, 0.05, 0.05]) {
    const factor = (terms.toleranceMs ?? given.electionTimeoutMs) / given.electionTimeoutMs;
    const timers = equalTimers(terms.timers, factor * terms.timers.electionTimeoutMs);
    if (Math.abs(factor - 1) <= allowed || 'skipped' in (await partsForFailover(system, voters, timers))) break;
    terms = await measure(timers);
  }
  known.set(key, terms);
  return terms;
}
