import type { MemberId } from '@quorate/interface';
import { expectPresent } from '../../expectation.ts';
import { extendHistory, type History } from './history.ts';
import { describeEntries } from './member-driver.ts';
import type { Action, MemberState, Packet, Start } from './member-state.ts';
import { keyOf, type Transitions } from './transitions.ts';

/** A set of links, with one bit for each pair of members. */
export type Links = number;

/** The state of a cluster. Its fields are replaced and never modified, so `{ ...cluster }` is an independent copy. */
export interface Cluster<M> {
  readonly transitions: Transitions<M>;
  readonly log: ((line: string) => void) | undefined;
  members: readonly MemberState<M>[];
  history: History;
  /** The messages in flight, the oldest first. */
  packets: readonly Packet<M>[];
  /** The messages that arrive when the faults end. */
  delayed: readonly Packet<M>[];
  open: Links;
  /** Open links that carry nothing, which their members notice in the next interval. */
  broken: Links;
  isolated: Links;
  cut: Links;
  /** The members whose disks complete no sync. */
  stalled: readonly MemberId[];
  /** The members whose messages are delayed. */
  slow: readonly MemberId[];
  /** The members that a leader was asked to turn into learners at some time. */
  demoted: readonly MemberId[];
  /** The current interval, the last one in which something was written or a role changed, and that of the last fault. */
  interval: number;
  eventfulAt: number;
  faultAt: number;
  /** The faults so far as they are printed, and the number of steps since the last of them. */
  faults: readonly string[];
  steps: number;
}

/** Returns a cluster in which no member has started yet. */
export function emptyCluster<M>(transitions: Transitions<M>, log?: (line: string) => void): Cluster<M> {
  return {
    transitions,
    log,
    members: [],
    history: { applied: [], leaders: [] },
    packets: [],
    delayed: [],
    open: 0,
    broken: 0,
    isolated: 0,
    cut: 0,
    stalled: [],
    slow: [],
    demoted: [],
    interval: 0,
    eventfulAt: 0,
    faultAt: 0,
    faults: [],
    steps: 0,
  };
}

/** Clusters with the same key have the same future, whichever faults led to them. */
export function clusterKey<M>(cluster: Cluster<M>): string {
  const { members, packets, delayed, history, open, broken, isolated, cut, stalled, slow, demoted } = cluster;
  const ids = [members, packets, delayed].map((list) => list.map(({ id }) => id));
  const past = cluster.transitions.interner.idOf(`${history.applied.join()} ${history.leaders.join()}`);
  const times = [cluster.interval, cluster.eventfulAt, cluster.faultAt];
  return [...ids, past, times, open, broken, isolated, cut, stalled, slow, demoted].join(' ');
}

/** An interval is a third of the election timeout, rounded up so that no deadline is missed by a rounding error. */
export function nowOf<M>({ interval, transitions }: Cluster<M>): number {
  return interval * Math.ceil((transitions.kind.electionTimeoutMs ?? 1_000) / 3);
}

export function memberOf<M>({ members }: Cluster<M>, id: MemberId): MemberState<M> {
  return expectPresent(
    members.find(({ start }) => start.self === id),
    'a core names only members of its cluster',
  );
}

/** Starts a member, in place of its earlier incarnation if there is one. */
export function startMember<M>(cluster: Cluster<M>, start: Omit<Start, 'now'>): void {
  enter(cluster, cluster.transitions.start({ ...start, now: nowOf(cluster) }));
}

/** Lets one thing happen to a member, and carries out what it does in response. */
export function act<M>(cluster: Cluster<M>, id: MemberId, action: Action<M>): void {
  cluster.log?.(`${nowOf(cluster)} ms, member ${id}: ${describeAction(cluster, action)}`);
  enter(cluster, cluster.transitions.next(memberOf(cluster, id), action, nowOf(cluster)));
}

function describeAction<M>({ transitions }: Cluster<M>, action: Action<M>): string {
  if (action.type !== 'receive') return keyOf(action);
  const { from, message, entries } = action.packet;
  return [`from ${from}`, transitions.kind.describe(message), ...entries.map(describeEntries)].join(' ');
}

function enter<M>(cluster: Cluster<M>, state: MemberState<M>): void {
  const { self } = state.start;
  const position = cluster.members.findIndex(({ start }) => start.self === self);
  cluster.members = position < 0 ? [...cluster.members, state] : cluster.members.with(position, state);
  cluster.history = extendHistory(cluster.history, state);
  if (state.view.isEventful) cluster.eventfulAt = cluster.interval;
  for (const packet of state.view.sent) send(cluster, packet);
  for (const peer of state.view.closed) closeLink(cluster, self, peer);
}

export function send<M>(cluster: Cluster<M>, packet: Packet<M>): void {
  const { from, to, lane } = packet;
  if (!carries(cluster, from, to)) return;
  const isBehindDelayed =
    cluster.transitions.kind.needs.fifoLinks &&
    cluster.delayed.some((earlier) => earlier.from === from && earlier.to === to && earlier.lane === lane);
  if (isBehindDelayed || cluster.slow.includes(from)) cluster.delayed = [...cluster.delayed, packet];
  else cluster.packets = [...cluster.packets, packet];
}

export function linkOf(one: MemberId, other: MemberId): Links {
  // Among three members, the sum of two ids identifies the pair.
  return 1 << (one + other);
}

export function carries<M>({ open, broken }: Cluster<M>, one: MemberId, other: MemberId): boolean {
  return (open & ~broken & linkOf(one, other)) !== 0;
}

/** Drops all present and future messages of some links, without telling their members. */
export function breakLinks<M>(cluster: Cluster<M>, links: Links): void {
  const survives = ({ from, to }: Packet<M>): boolean => (linkOf(from, to) & links) === 0;
  cluster.broken |= links & cluster.open;
  cluster.packets = cluster.packets.filter(survives);
  cluster.delayed = cluster.delayed.filter(survives);
}

export function closeLink<M>(cluster: Cluster<M>, one: MemberId, other: MemberId): void {
  const link = linkOf(one, other);
  if ((cluster.open & link) === 0) return;
  breakLinks(cluster, link);
  cluster.open &= ~link;
  cluster.broken &= ~link;
  act(cluster, one, { type: 'linkDown', peer: other });
  act(cluster, other, { type: 'linkDown', peer: one });
}

/** Closes the broken links, and opens all links that no fault prevents. */
export function reconnect<M>(cluster: Cluster<M>): void {
  const ids = cluster.members.map(({ start }) => start.self);
  for (const one of ids)
    for (const other of ids) {
      if (one >= other) continue;
      const link = linkOf(one, other);
      if ((cluster.broken & link) !== 0) closeLink(cluster, one, other);
      if (((cluster.open | cluster.isolated | cluster.cut) & link) !== 0) continue;
      cluster.open |= link;
      act(cluster, one, { type: 'linkUp', peer: other });
      if (carries(cluster, one, other)) act(cluster, other, { type: 'linkUp', peer: one });
    }
}
