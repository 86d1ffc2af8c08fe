import type { MemberId } from '@quorate/interface';
import { act, breakLinks, closeLink, linkOf, memberOf, send, startMember, type Cluster, type Links } from './cluster.ts';
import { memberIds, type Action, type MemberView, type Packet } from './member-state.ts';

/**
 * A kind of fault, or of request that may come at a bad time. Those that last end once the cluster has become quiet.
 *
 * - `isolate`: a member loses all its links, which is noticed only in the next interval. An earlier isolation ends.
 * - `cut`: one link closes and stays closed.
 * - `crash`: a member loses its unsynced writes and restarts.
 * - `stall`: a member's disk completes no sync.
 * - `slow`: all messages from a member are delayed.
 * - `lose`, `delay`: the next message is lost or delayed. If the core needs FIFO links, its link closes or its lane waits.
 * - `timeout`: a member gives up its leader and campaigns.
 * - `transfer`: a leader is asked to hand over to another member.
 * - `snapshot`: a member takes a snapshot.
 * - `read`: a member starts a linearizable read.
 * - `reconfigure`: a leader is asked to make a voter the only learner, or the learner a voter, if the core supports that.
 */
export type FaultKind =
  | 'isolate'
  | 'cut'
  | 'crash'
  | 'stall'
  | 'slow'
  | 'lose'
  | 'delay'
  | 'timeout'
  | 'transfer'
  | 'snapshot'
  | 'read'
  | 'reconfigure';

/** A fault with its target, such as `isolate 2`. */
export interface Fault<M> {
  readonly name: string;
  readonly inject: (cluster: Cluster<M>) => void;
}

const pairs = memberIds.flatMap((one) => memberIds.map((other) => [one, other] as const));

/** For each kind, the faults that are possible in a state. */
const possible: Readonly<Record<FaultKind, <M>(state: Cluster<M>) => readonly Fault<M>[]>> = {
  isolate: (state) => onMembers(state, (id) => state.isolated !== linksOf(id), isolate),
  cut: (state) =>
    pairs
      .filter(([one, other]) => one < other && (state.cut & linkOf(one, other)) === 0)
      .map(([one, other]) => ({ name: `${one}-${other}`, inject: (cluster) => cut(cluster, one, other) })),
  crash: (state) => onMembers(state, () => true, crash),
  stall: (state) =>
    onMembers(
      state,
      (id, { unsynced, download }) => (unsynced > 0 || download !== undefined) && !state.stalled.includes(id),
      stall,
    ),
  slow: (state) => onMembers(state, (id) => !state.slow.includes(id), slowDown),
  lose: (state) => onNextPacket(state, lose),
  delay: (state) => onNextPacket(state, delay),
  timeout: (state) => onMembers(state, (_, { role }) => role.role !== 'leader', acting({ type: 'timeout' })),
  transfer: (state) =>
    pairs
      .filter(([id, peer]) => id !== peer && memberOf(state, id).view.role.ready)
      .map(([id, peer]) => ({ name: `${id} to ${peer}`, inject: (cluster) => act(cluster, id, { type: 'transfer', peer }) })),
  snapshot: (state) =>
    onMembers(state, (id, view) => hasNewEntries(view) && !state.stalled.includes(id), acting({ type: 'snapshot' })),
  read: (state) =>
    (state.transitions.kind.abilities.quorumReads ? (['leader', 'quorum'] as const) : (['leader'] as const)).flatMap((from) =>
      memberIds.map((id) => ({
        name: `${id} from ${from}`,
        inject: (cluster) => act(cluster, id, { type: 'read', from, acknowledged: cluster.history.applied.length }),
      })),
    ),
  reconfigure: (state) => {
    const { kind } = state.transitions;
    if (!kind.abilities.reconfigure || kind.votersProblem?.(2) !== undefined) return [];
    return pairs
      .filter(([id]) => memberOf(state, id).view.role.settled)
      .map(([id, peer]) => ({ name: `${peer} at ${id}`, inject: (cluster) => reconfigure(cluster, id, peer) }));
  },
};

export const faultKinds: readonly FaultKind[] = Object.keys(possible).filter(isFaultKind);

export function isFaultKind(name: unknown): name is FaultKind {
  return typeof name === 'string' && Object.hasOwn(possible, name);
}

/** Lists the faults of some kinds that are possible in a state. */
export function faultsAt<M>(state: Cluster<M>, kinds: readonly FaultKind[]): readonly Fault<M>[] {
  return kinds.flatMap((kind) => possible[kind](state).map(({ name, inject }) => ({ name: `${kind} ${name}`, inject })));
}

export function injectFault<M>(cluster: Cluster<M>, { name, inject }: Fault<M>): void {
  cluster.log?.(name);
  cluster.faults = [...cluster.faults, `+${cluster.steps} ${name}`];
  cluster.steps = 0;
  cluster.faultAt = cluster.interval;
  cluster.eventfulAt = cluster.interval;
  inject(cluster);
}

function onMembers<M>(
  state: Cluster<M>,
  isTarget: (id: MemberId, view: MemberView<M>) => boolean,
  inject: (cluster: Cluster<M>, id: MemberId) => void,
): readonly Fault<M>[] {
  const targets = memberIds.filter((id) => isTarget(id, memberOf(state, id).view));
  return targets.map((id) => ({ name: `${id}`, inject: (cluster) => inject(cluster, id) }));
}

function onNextPacket<M>({ packets }: Cluster<M>, inject: (cluster: Cluster<M>, packet: Packet<M>) => void): readonly Fault<M>[] {
  return packets
    .slice(0, 1)
    .map((packet) => ({ name: `${packet.from} to ${packet.to}`, inject: (cluster) => inject(cluster, packet) }));
}

function acting(action: Action<never>): <M>(cluster: Cluster<M>, id: MemberId) => void {
  return (cluster, id) => act(cluster, id, action);
}

function hasNewEntries<M>({ applied, disk }: MemberView<M>): boolean {
  return applied.length > Math.max(0, ...[...disk.snapshots.values()].map(({ meta }) => meta.index));
}

function linksOf(id: MemberId): Links {
  return memberIds.reduce((links, other) => (other === id ? links : links | linkOf(id, other)), 0);
}

function isolate<M>(cluster: Cluster<M>, id: MemberId): void {
  cluster.isolated = linksOf(id);
  breakLinks(cluster, cluster.isolated);
}

function cut<M>(cluster: Cluster<M>, one: MemberId, other: MemberId): void {
  cluster.cut |= linkOf(one, other);
  closeLink(cluster, one, other);
}

function crash<M>(cluster: Cluster<M>, id: MemberId): void {
  const { start, view } = memberOf(cluster, id);
  breakLinks(cluster, linksOf(id));
  startMember(cluster, { ...start, incarnation: start.incarnation + 1, disk: view.disk });
}

function stall<M>(cluster: Cluster<M>, id: MemberId): void {
  cluster.stalled = [...cluster.stalled, id];
}

function slowDown<M>(cluster: Cluster<M>, id: MemberId): void {
  cluster.slow = [...cluster.slow, id];
  requeue(cluster, cluster.packets);
}

function lose<M>(cluster: Cluster<M>, { from, to }: Packet<M>): void {
  if (cluster.transitions.kind.needs.fifoLinks) closeLink(cluster, from, to);
  else cluster.packets = cluster.packets.slice(1);
}

function delay<M>(cluster: Cluster<M>, packet: Packet<M>): void {
  cluster.delayed = [...cluster.delayed, packet];
  requeue(cluster, cluster.packets.slice(1));
}

/** Applies a new delay to the messages that are already in flight. */
function requeue<M>(cluster: Cluster<M>, packets: readonly Packet<M>[]): void {
  cluster.packets = [];
  for (const packet of packets) send(cluster, packet);
}

function reconfigure<M>(cluster: Cluster<M>, leader: MemberId, peer: MemberId): void {
  cluster.demoted = [...cluster.demoted, peer];
  act(cluster, leader, { type: 'reconfigure', peer });
}
