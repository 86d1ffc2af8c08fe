import { at } from '@quorate/interface';
import type { Distance } from '../../report/result/cell.ts';

/** Returns the round trip between two sites. */
export function roundTripMs({ sites, roundTripsMs }: Distance, from: string, to: string): number {
  return at(at(roundTripsMs, sites.indexOf(from)), sites.indexOf(to));
}

/** Returns the longest round trip between two members. */
export function longestRoundTripMs(distance: Distance): number {
  const { placement } = distance;
  return Math.max(0, ...placement.flatMap((from, i) => placement.slice(0, i).map((to) => roundTripMs(distance, from, to))));
}

/**
 * Returns a placement in which the member at `position` is in the wanted site: it trades places with a member there. Unlike a
 * leadership transfer, this works for every core, including one with a fixed leader.
 */
export function movedTo(placement: readonly string[], position: number, site: string): readonly string[] {
  const own = at(placement, position);
  return own === site ? placement : placement.with(placement.indexOf(site), own).with(position, site);
}

/** Returns the time for ten commits in a row. A closed loop answers in waves, so a shorter round would count them too coarsely. */
export function shortestRoundSeconds(distance: Distance): number {
  const clientMs = Math.max(...distance.clients.map((site) => roundTripMs(distance, site, distance.leader)));
  return Math.ceil((10 * (clientMs + longestRoundTripMs(distance))) / 1000);
}

/** Returns a sentence for each setting that is too short for the distance. */
export function distanceWarnings(
  distance: Distance,
  { electionTimeoutMs, measureSeconds }: { readonly electionTimeoutMs: number; readonly measureSeconds: number },
): readonly string[] {
  // An election with pre-votes takes two round trips.
  const electionMs = Math.ceil(2 * longestRoundTripMs(distance));
  const seconds = shortestRoundSeconds(distance);
  return [
    electionTimeoutMs < electionMs &&
      `An election timeout of ${electionTimeoutMs} ms is less than two of the longest round trips, so elections may repeat. Raise it to ${electionMs} ms or more.`,
    measureSeconds < seconds &&
      `A round of ${measureSeconds} s may hold fewer than ten commits in a row, so throughput is imprecise. Give --seconds ${seconds} or more.`,
  ].filter((sentence) => sentence !== false);
}

/** Returns the one-way delay between each pair of members, given their sites. */
export function delaysAmong(distance: Distance, sites: readonly string[]): number[][] {
  return sites.map((a) => sites.map((b) => roundTripMs(distance, a, b) / 2));
}
