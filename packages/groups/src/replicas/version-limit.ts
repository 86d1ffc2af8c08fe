import type { MemberId } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import type { GroupRecord } from '../directory/records.ts';
import type { GroupId, NodeId } from '../identifiers.ts';
import type { HostingContext } from '../node/hosting-context.ts';
import { canHold } from '../placement/requirements.ts';
import type { ReplicaDescription } from './replica-description.ts';

/** Lists all replicas of this node. */
export type LocalReplicas = () => Iterable<{ readonly description: ReplicaDescription; readonly replica: Replica | undefined }>;

/** For so many election timeouts a new group waits for the replicas of nodes that are up. */
const waitTimeouts = 2;

/**
 * Keeps a group from activating a version of its state machine that one of its nodes may lack. A new cluster of members assumes that those
 * it has not met run the same program. A group cannot, because it may be created, split off or restored during a rolling upgrade.
 */
export class VersionLimit {
  private readonly context: HostingContext;
  private readonly description: ReplicaDescription;
  private readonly localReplicas: LocalReplicas;
  private waitUntilMs: number | undefined;
  /** An estimate looks at all replicas of this node, which is too much for every turn. */
  private estimated: { readonly version: number; readonly nodes: string; readonly untilMs: number } | undefined;

  constructor(context: HostingContext, description: ReplicaDescription, localReplicas: LocalReplicas) {
    this.context = context;
    this.description = description;
    this.localReplicas = localReplicas;
  }

  /** Implements the replica's option `versionLimit`. */
  get(isLinked: (member: MemberId) => boolean): number | undefined {
    const { directory, network, host, electionTimeoutMs } = this.context;
    const group = directory.groups.get(this.description.group);
    // The target of a split or merge adopts no slice of a newer version than its own, and a closed slice serves nobody until it is adopted.
    if (group?.partition?.mergeInto !== undefined) return undefined;
    if (
      group?.partition &&
      directory.partitionsOf(group.partition.space).some(({ partition }) => partition.splitFrom === group.id)
    )
      return undefined;
    const unheard = group === undefined ? [] : this.unheardNodes(group, isLinked);
    if (group !== undefined && unheard.length === 0) return Number.POSITIVE_INFINITY;
    const now = host.monotonicMs();
    this.waitUntilMs ??= now + waitTimeouts * electionTimeoutMs;
    if (group === undefined) return now < this.waitUntilMs ? undefined : 1;
    if (now < this.waitUntilMs && unheard.some((node) => network.isUp(node))) return undefined;
    const nodes = unheard.join();
    if (this.estimated?.nodes !== nodes || now >= this.estimated.untilMs) {
      const version = Math.min(...unheard.map((node) => this.estimate(group, node)));
      this.estimated = { version, nodes, untilMs: now + electionTimeoutMs };
    }
    return this.estimated.version;
  }

  /** Returns the nodes that have not told their version, but have a replica or may get one when a restored or revived group grows. */
  private unheardNodes({ replicas, placement, machine }: GroupRecord, isLinked: (member: MemberId) => boolean): NodeId[] {
    const { directory, self } = this.context;
    const unlinked = replicas.filter(({ member, node }) => node !== self && !isLinked(member)).map(({ node }) => node);
    if (!this.description.isSeeded || replicas.length > 1 || placement.replicas === 1) return unlinked;
    const others = [...directory.nodes.values()].filter((node) => node.id !== self && canHold(node, placement, machine));
    // A group grows only to an odd size.
    return others.length < 2 ? [] : others.map(({ id }) => id);
  }

  /** Returns the version that a node has announced, or infers it from the groups of the same kind in which it votes beside this node. */
  private estimate({ machine, partition }: GroupRecord, node: NodeId): number {
    const { groups, nodes } = this.context.directory;
    const announced = nodes.get(node)?.versions?.[machine];
    if (announced !== undefined) return announced;
    const unused = new Set<GroupId>();
    let shared = 0;
    for (const { description, replica } of this.localReplicas()) {
      if (description.machine !== machine) continue;
      const status = replica?.status();
      const there = groups.get(description.group)?.replicas.find((one) => one.node === node);
      if (status !== undefined && status.ordinal > 0) {
        if (there && status.config.voters.includes(there.member)) shared = Math.max(shared, status.machine.versionInForce);
      } else if (description.genesis.id === 0) {
        // Only a founder can tell that a group is unused: a replica that joins is empty until it has caught up.
        unused.add(description.group);
      }
    }
    if (shared > 0) return shared;
    // A group that takes over existing data risks nothing. The first groups of a kind must be able to start without a node.
    if (this.description.isSeeded || partition?.splitFrom !== undefined) return 1;
    return [...groups.values()].every((other) => other.machine !== machine || unused.has(other.id))
      ? Number.POSITIVE_INFINITY
      : 1;
  }
}
