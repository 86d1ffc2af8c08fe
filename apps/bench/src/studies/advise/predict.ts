import { at, invariant } from '@quorate/interface';
import { meanOf } from '../../report/studies/advice-result.ts';
import type { Loss, Needs, OperationTimes, Quorums, Setup } from '../../report/studies/advice-result.ts';

/** How long members take to answer. The leader comes first, and only it is sent writes. */
export interface MemberTimes {
  readonly writeMs: number;
  readonly readMs: readonly number[];
  readonly localMs: readonly number[];
}

/** Predicts the times of the members in these sites, if the first leads. A follower asks the leader before a linearizable read. */
export function memberTimes({ roundTripsMs }: Needs, placement: readonly number[], { commit, reads }: Quorums): MemberTimes {
  const toLeaderMs = placement.map((site, i) => (i === 0 ? 0 : at(at(roundTripsMs, site), at(placement, 0))));
  const writeMs = toLeaderMs.toSorted((a, b) => a - b)[commit - 1] ?? Infinity;
  // If a follower and the leader are a quorum, its request confirms the read.
  const confirmMs = (i: number): number => (reads === 'lease' || (i > 0 && commit <= 2) ? 0 : writeMs);
  return { writeMs, readMs: toLeaderMs.map((ms, i) => ms + confirmMs(i)), localMs: placement.map(() => 0) };
}

/** Adds the clients' round trips to the times of the members, whether those are predicted or simulated. */
export function operationTimes(
  { roundTripsMs, clients, reads }: Needs,
  placement: readonly number[],
  times: MemberTimes,
): OperationTimes {
  const atLeader = (ms: number): number[] => clients.map(({ site }) => at(at(roundTripsMs, site), at(placement, 0)) + ms);
  if (reads === undefined) return { write: atLeader(times.writeMs), atLeader: [], atNearest: [], local: [] };
  const trips = clients.map(({ site }) => placement.map((member) => at(at(roundTripsMs, site), member)));
  const atNearest = (ms: readonly number[]): number[] =>
    trips.map((row) => Math.min(...row) + at(ms, row.indexOf(Math.min(...row))));
  const { writeMs, readMs, localMs } = times;
  return { write: atLeader(writeMs), atLeader: atLeader(at(readMs, 0)), atNearest: atNearest(readMs), local: atNearest(localMs) };
}

/** The mean latency of each client over its writes and reads. Without `times`, it is predicted. */
export function clientLatencies(needs: Needs, placement: readonly number[], quorums: Quorums, times?: MemberTimes): number[] {
  const { write, atLeader, local } = operationTimes(needs, placement, times ?? memberTimes(needs, placement, quorums));
  const read = quorums.reads === 'local' ? local : atLeader;
  return write.map((ms, i) => (needs.reads === undefined ? ms : ms + needs.reads.share * (at(read, i) - ms)));
}

/** How many of the largest sites can be lost, so that `spare` members beyond a quorum remain. It is -1 if there are too few at all. */
export function sitesTolerated(placement: readonly number[], { needed }: Quorums, spare: number): number {
  const sizes = [...new Set(placement)].map((site) => placement.filter((one) => one === site).length).sort((a, b) => b - a);
  let left = placement.length - spare;
  return left < needed ? -1 : sizes.findIndex((size) => (left -= size) < needed);
}

/** Moves a member in the site to the front. */
export function ledFrom(site: number, placement: readonly number[]): number[] {
  return [site, ...placement.toSpliced(placement.indexOf(site), 1)];
}

/** Predicts a placement whose first member leads, and orders the others by how well they would lead in its place. */
export function predict(needs: Needs, [leader = 0, ...others]: readonly number[], quorums: Quorums): Setup {
  const survivors = others.filter((site) => needs.survive.sites === 0 || site !== leader);
  const asLeader = (site: number): number =>
    survivors.includes(site) ? meanOf(needs, clientLatencies(needs, ledFrom(site, survivors), quorums)) : -1;
  const successors = others.map((site) => ({ site, ms: asLeader(site) })).sort((a, b) => a.ms - b.ms || a.site - b.site);
  const placement = [leader, ...successors.map(({ site }) => site)];
  const losses = lossesOf(placement, needs.survive).map((members): Loss => {
    const left = placement.filter((_, member) => !members.includes(member));
    const next = placement.findIndex((_, member) => !members.includes(member));
    return { members, leader: next, clientMs: clientLatencies(needs, left, quorums) };
  });
  const worstOf = (all: readonly Loss[]): Loss => {
    invariant(all.length > 0, 'something must be survived');
    return all.reduce((worst, one) => (meanOf(needs, one.clientMs) > meanOf(needs, worst.clientMs) ? one : worst));
  };
  return {
    ...quorums,
    placement,
    clientMs: clientLatencies(needs, placement, quorums),
    worstLoss: worstOf(losses),
    leaderLoss: worstOf(losses.filter((loss) => loss.leader !== 0)),
    tolerates: { sites: sitesTolerated(placement, quorums, 0), members: quorums.members - quorums.needed },
  };
}

function lossesOf(placement: readonly number[], survive: Needs['survive']): readonly number[][] {
  const members = [...placement.keys()];
  return subsets([...new Set(placement)], survive.sites).flatMap((sites) => {
    const lost = members.filter((member) => sites.includes(placement[member] ?? -1));
    const left = members.filter((member) => !lost.includes(member));
    return subsets(left, survive.members).map((more) => [...lost, ...more]);
  });
}

function subsets(items: readonly number[], size: number): readonly number[][] {
  return size === 0 ? [[]] : items.flatMap((item, i) => subsets(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]));
}
