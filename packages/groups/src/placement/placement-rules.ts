import { resolveOptions } from '@quorate/interface';
import type { OptionRules } from '@quorate/interface';
import type { Placement } from './placement.ts';
import { failureDomains } from './requirements.ts';

const isRegion = (value: unknown): boolean => typeof value === 'string' && value !== '' && value.length <= 256;

/** The rules for a {@link Placement}, as far as they do not depend on the nodes. */
export const placementRules: OptionRules<Placement> = {
  rules: {
    replicas: { words: '1, 3, 5', accepts: (value) => value === 1 || value === 3 || value === 5 },
    survive: { oneOf: failureDomains },
    regions: {
      words: 'an array of 1 to 64 names of regions',
      accepts: (value) => Array.isArray(value) && value.length > 0 && value.length <= 64 && Array.from(value).every(isRegion),
    },
    leaderRegion: { words: 'the name of a region', accepts: isRegion },
  },
  defaults: { replicas: undefined, survive: undefined, regions: undefined, leaderRegion: undefined },
  contradictions: ({ replicas, survive, regions, leaderRegion }) => [
    ...(replicas === 1 && survive !== undefined
      ? [`one replica cannot survive the loss of a ${survive} (set replicas to 3 or 5)`]
      : []),
    ...(leaderRegion !== undefined && regions?.includes(leaderRegion) === false
      ? [`leaderRegion "${leaderRegion}" is not among regions`]
      : []),
  ],
};

/** Returns a copy of a placement, without absent fields. Throws a `RangeError` (`E_USAGE`) that lists every problem. */
export function resolvePlacement(given: Placement | undefined): Placement {
  const placement = resolveOptions<Placement>({ of: 'placement', ...placementRules }, given);
  return placement.regions === undefined ? placement : { ...placement, regions: [...new Set(placement.regions)] };
}
