import type { Regions } from './regions.ts';
import { runExperiment } from '../virtual/experiment.ts';
import { setupOf } from './variant-parts.ts';
import type { Variant } from './variants.ts';

const times = { electionTimeoutMs: 3000, heartbeatMs: 1000, delayMs: 0 } as const;

/** Returns the write latency of each region's client, with the leader in each region in turn. A client uses the member in its region. */
export function measureRegions(variant: Variant, { names, roundTripsMs }: Regions, seed: number): readonly (readonly number[])[] {
  const distancesMs = roundTripsMs.map((row) => row.map((ms) => ms / 2));
  return runExperiment({ ...setupOf(variant, names.length, seed, times), distancesMs }, (experiment) => {
    const { members } = experiment.context.cluster;
    return members.map((leader, region) => {
      const failure = new Error(`${variant.protocol} did not serve with the leader in ${names[region]}`);
      if (!experiment.lead(leader)) throw failure;
      return members.map((member) => {
        const latencyMs = experiment.call(member);
        if (latencyMs === undefined) throw failure;
        experiment.advance(times.heartbeatMs);
        return latencyMs;
      });
    });
  });
}
