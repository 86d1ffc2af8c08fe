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
export async function termsOf(system: SystemDescription, voters: number, given: Times, sameTimers = false): Promise<Terms> {
  const key = JSON.stringify([system, voters, given, sameTimers]);
  const measure = async (timers: Times): Promise<Terms> => {
    const { of: parts } = await simulatedParts(system, voters, timers);
    return { timers, toleranceMs: toleranceOf({ parts, voters, ...timers }) };
  };
  let terms = known.get(key);
  if (terms !== undefined) return terms;
  terms = await measure(given);
  const timers = equalTimers(given, terms.toleranceMs);
  if (
    !sameTimers &&
    timers.electionTimeoutMs !== given.electionTimeoutMs &&
    !('skipped' in (await partsForFailover(system, voters, timers)))
  )
    terms = await measure(timers);
  known.set(key, terms);
  return terms;
}
