import { at } from '@quorate/interface';
import type { FlagValue } from '@quorate/server/service';
import type { Distance } from '../../report/result/cell.ts';
import { readSites } from '../../sites/read-sites.ts';
import { clientsIn, refuse, sitesIn } from '../../sites/site-flags.ts';
import type { Sites } from '../../sites/sites.ts';
import { longestRoundTripMs } from '../../systems/distance/placement.ts';
import type { SweepPoint } from '../compare/compare-plan.ts';
import { numbersOf } from './distance-flags.ts';

type Values = ReadonlyMap<string, FlagValue>;

const maxMembers = 9;
/** Above this, the four round trips of a lock operation come close to the timeout of an operation. */
const maxRoundTripMs = 2000;

/**
 * Reads the combinations of members and value size that `compare` measures, each with its distance. `given` are the flags on the
 * command line. Throws a `Refusal`.
 */
export function readPoints(values: Values, given: ReadonlySet<string>): readonly SweepPoint[] {
  const clusters = readClusters(values, given);
  const points = clusters.flatMap((cluster) =>
    numbersOf(values, 'value-bytes').map((valueBytes) => ({ ...cluster, valueBytes })),
  );
  if (points.length > 1 && values.get('simulated') === true)
    refuse('E_FLAG_CONFLICT: --simulated takes one value for --members and for --value-bytes. Run it once for each.');
  const longestMs = Math.max(...clusters.map(({ distance }) => (distance === undefined ? 0 : longestRoundTripMs(distance))));
  if (Number(values.get('election-timeout')) <= longestMs)
    refuse(
      `E_FLAG_RANGE: --election-timeout must be longer than the longest round trip between members, ${longestMs} ms. Give --election-timeout ${Math.ceil(5 * longestMs)}.`,
    );
  return points;
}

function readClusters(values: Values, given: ReadonlySet<string>): readonly Omit<SweepPoint, 'valueBytes'>[] {
  const counts = numbersOf(values, 'members');
  if (given.has('round-trips')) {
    if (given.has('round-trip'))
      refuse('E_FLAG_CONFLICT: --round-trip and --round-trips contradict each other. Give one of them.');
    const sites = readSites(String(values.get('round-trips')), (names, usual) => [
      ...(given.has('placement') ? [] : usual.slice(0, given.has('members') ? Math.max(...counts) : undefined)),
      ...['placement', 'leader'].flatMap((flag) => (given.has(flag) ? sitesIn(names, flag, wordsOf(values, flag)) : [])),
      ...(given.has('client-sites') ? clientsIn(names, wordsOf(values, 'client-sites')).sites : []),
    ]);
    return placementsOf(sites, values, given).map((placement) => ({
      members: placement.length,
      distance: distanceOf(sites, placement, values, given),
    }));
  }
  const needsSites = ['placement', 'leader', 'client-sites', 'local-reads'].find((flag) => given.has(flag));
  if (needsSites !== undefined)
    refuse(`E_FLAG_MISSING: --${needsSites} needs sites, which only --round-trips FILE has. Give that, or leave it out.`);
  if (!given.has('round-trip')) return counts.map((members) => ({ members }));
  const text = String(values.get('round-trip'));
  const ms = /^\d+(?:\.\d+)?$/u.test(text) ? Number(text) : Number.NaN;
  if (!(ms >= 1 && ms <= maxRoundTripMs))
    refuse(
      `E_FLAG_VALUE: --round-trip must be milliseconds from 1 to ${maxRoundTripMs}, but is ${JSON.stringify(text)}. For a matrix, give --round-trips FILE.`,
    );
  return counts.map((members) => {
    const sites = Array.from({ length: members }, (_, i) => `site ${i + 1}`);
    const roundTripsMs = sites.map((from) => sites.map((to) => (from === to ? 0 : ms)));
    const leader = at(sites, 0);
    return { members, distance: { roundTripMs: ms, sites, roundTripsMs, placement: sites, leader, clients: [leader] } };
  });
}

function placementsOf({ names }: Sites, values: Values, given: ReadonlySet<string>): readonly (readonly string[])[] {
  const counts = numbersOf(values, 'members');
  if (!given.has('placement') && given.has('members'))
    return counts.map((length) => Array.from({ length }, (_, i) => at(names, i % names.length)));
  const placement = given.has('placement') ? sitesIn(names, 'placement', wordsOf(values, 'placement')) : names;
  if (placement.length > maxMembers)
    refuse(
      `E_FLAG_RANGE: ${placement.length} members are more than ${maxMembers}. List at most ${maxMembers} sites in --placement.`,
    );
  if (given.has('members') && counts.some((count) => count !== placement.length))
    refuse(
      `E_FLAG_CONFLICT: --placement has ${placement.length} members, but --members is ${counts.join(',')}. Leave one of them out.`,
    );
  return [placement];
}

function distanceOf(sites: Sites, placement: readonly string[], values: Values, given: ReadonlySet<string>): Distance {
  const leader = at(given.has('leader') ? sitesIn(sites.names, 'leader', wordsOf(values, 'leader')) : placement, 0);
  if (!placement.includes(leader))
    refuse(`E_FLAG_CONFLICT: --leader is ${leader}, where no member is. Choose one of ${[...new Set(placement)].join(', ')}.`);
  const { sites: clients, shares } = clientsIn(
    sites.names,
    given.has('client-sites') ? wordsOf(values, 'client-sites') : [leader],
  );
  const load = {
    clients,
    ...(new Set(shares).size > 1 && { shares }),
    ...(values.get('local-reads') === true && { localReads: true }),
  };
  return { sites: sites.names, roundTripsMs: sites.roundTripsMs, placement, leader, ...load };
}

/** An empty flag gives one empty word, which is then refused as an unknown site. */
function wordsOf(values: Values, flag: string): readonly string[] {
  const words = [values.get(flag) ?? []].flat().map(String);
  return words.length === 0 ? [''] : words;
}
