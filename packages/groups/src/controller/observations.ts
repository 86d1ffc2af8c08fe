import type { Config, MemberId } from '@quorate/interface';
import { predecessorOf, successorOf } from '@quorate/replica/internal';
import type { GroupRecord, NodeRecord } from '../directory/records.ts';
import type { NodeId } from '../identifiers.ts';
import type { PlacerGroup, PlacerNode, PlacerReplica } from '../placement/placer/view.ts';
import type { CutLink } from './cut-links.ts';
import type { Report } from './reporter.ts';

interface NodeState {
  readonly leaders: Map<MemberId, number>;
  readonly failed: Set<MemberId>;
  readonly stuck: ReadonlyMap<MemberId, 'disk' | 'snapshot' | 'state'>;
  reachable: readonly NodeId[];
  awake?: ReadonlySet<MemberId> | undefined;
  successors?: ReadonlyMap<MemberId, readonly NodeId[]>;
  lent?: ReadonlySet<MemberId>;
}

/** What the nodes have reported, combined with the directory's records into the placer's view. */
export class Observations {
  private readonly states = new Map<NodeId, NodeState>();

  /** Returns false if the report is about changes to one that is not known here. */
  take(node: NodeId, { isFull, leaders, failed, others, stuck, reachable, awake, successors, lent }: Report): boolean {
    const state: NodeState | undefined = isFull
      ? { leaders: new Map<MemberId, number>(), failed: new Set<MemberId>(), stuck: new Map(stuck), reachable }
      : this.states.get(node);
    if (state === undefined) return false;
    for (const member of [...others, ...failed]) state.leaders.delete(member);
    for (const member of others) state.failed.delete(member);
    for (const member of failed) state.failed.add(member);
    for (const [member, bytes] of leaders) state.leaders.set(member, bytes);
    state.reachable = reachable;
    state.awake = awake && new Set(awake);
    state.successors = new Map(successors);
    state.lent = new Set(lent);
    this.states.set(node, state);
    return true;
  }

  forget(node: NodeId): void {
    this.states.delete(node);
  }

  has(node: NodeId): boolean {
    return this.states.has(node);
  }

  isSlow(node: NodeId): boolean {
    return this.states.get(node)?.awake !== undefined;
  }

  /** True if any node that has reported is connected to this one. */
  isReached(node: NodeId): boolean {
    return [...this.states.values()].some(({ reachable }) => reachable.includes(node));
  }

  /** Returns the pairs of running nodes that are not connected, as far as one of the two has reported. */
  cutLinks(): CutLink[] {
    const { states } = this;
    const running = [
      ...new Set([...states].flatMap(([node, { reachable }]) => (reachable.length > 0 ? [node, ...reachable] : []))),
    ];
    const lacks = (from: NodeId, to: NodeId): boolean => states.get(from)?.reachable.includes(to) === false;
    return running.flatMap((a) => running.filter((b) => a < b && (lacks(a, b) || lacks(b, a))).map((b) => [a, b] as const));
  }

  /** Returns why a replica could not discard entries at its node's last full report. */
  stuckBy(node: NodeId, member: MemberId): 'disk' | 'snapshot' | 'state' | undefined {
    return this.states.get(node)?.stuck.get(member);
  }

  /** Describes a group for the placer. A joiner whose move was given up is left out. */
  groupOf({ id, machine, placement, replicas, goal, origin, isPinned, partition }: GroupRecord): PlacerGroup {
    const leader = replicas.find(({ node, member }) => this.states.get(node)?.leaders.has(member) === true);
    const placed = replicas.flatMap(({ node, member }): PlacerReplica | [] => {
      const [was, stays] = [origin?.includes(member) ?? true, goal?.includes(member) ?? true];
      const isFailed = this.states.get(node)?.failed.has(member);
      return was || stays ? { node, change: changeOf(was, stays), isFailed } : [];
    });
    const bytes = leader && this.states.get(leader.node)?.leaders.get(leader.member);
    const isIdle = leader && this.states.get(leader.node)?.awake?.has(leader.member) === false;
    const successors = leader && this.states.get(leader.node)?.successors?.get(leader.member);
    const lender = replicas.find(({ node, member }) => this.states.get(node)?.lent?.has(member) === true)?.node;
    return {
      id,
      machine,
      placement,
      space: partition?.space,
      replicas: placed,
      leader: leader?.node,
      bytes,
      isPinned,
      isIdle,
      successors,
      lender,
    };
  }
}

/** The id under which the placer knows the directory group. */
export const directoryGroup = 0;

/**
 * Describes the directory group for the placer. Its learners are left out, because every node has a copy. A node that has died in its repair
 * appears under its old id alone, so that its vote is moved like that of any dead node.
 */
export function directoryGroupOf(config: Config, leader: NodeId, dead: readonly NodeId[]): PlacerGroup {
  const { members, voters } = config;
  const replicas = members.flatMap(({ id, becomes }): PlacerReplica | [] => {
    if (dead.includes(successorOf(config, id) ?? 0)) return { node: id };
    if (dead.includes(id) && predecessorOf(config, id) !== undefined) return [];
    const [was, stays] = [voters.includes(id), becomes?.votes ?? voters.includes(id)];
    return was || stays ? { node: id, change: changeOf(was, stays) } : [];
  });
  return { id: directoryGroup, machine: undefined, placement: {}, replicas, leader };
}

/** Describes the nodes for the placer. */
export function placerNodes(
  nodes: ReadonlyMap<NodeId, NodeRecord>,
  liveness: (node: NodeId) => PlacerNode['liveness'],
): PlacerNode[] {
  return [...nodes.values()].map((node) => ({ ...node, liveness: liveness(node.id) }));
}

function changeOf(was: boolean, stays: boolean): PlacerReplica['change'] {
  if (!was) return 'joining';
  return stays ? undefined : 'leaving';
}
