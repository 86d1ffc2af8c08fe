import type { MemberId } from '@quorate/interface';
import { type NodeId, parseReplicaUrl } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { HostedReplica } from '../replicas/hosted-replica.ts';

/** A node that has recovered asks for its leaders for this many periods of its meter. Those that have not returned by then stay away. */
const returnPeriods = 10;

/** What a node tells the placer about its slowness. */
export interface SlownessReport {
  /** Present while the node is slow: its replicas that should give up leading. Their groups are awake, and would be faster elsewhere. */
  readonly awake?: readonly MemberId[];
  /** For each of those replicas, the nodes that should take over. Older releases leave the choice to the placer. */
  readonly successors?: readonly (readonly [MemberId, readonly NodeId[]])[];
  /** The replicas that have given up leading because the node was slow, and should lead again once it is not. */
  readonly lent?: readonly MemberId[];
}

/** Decides which leaders a slow node gives up, and remembers them until it has them back. */
export class LentLeaders {
  private readonly context: ControlContext;
  private readonly lent = new Set<HostedReplica>();
  private periodsLeft = 0;

  constructor(context: ControlContext) {
    this.context = context;
  }

  /** Called after each period of the meter. Returns true if a report is due, because groups may have woken or the node has recovered. */
  endPeriod(): boolean {
    if (this.context.meter.isYielding) this.periodsLeft = returnPeriods;
    else if (this.periodsLeft === 0) return false;
    else if (--this.periodsLeft === 0) this.lent.clear();
    return true;
  }

  report(): SlownessReport {
    const { yielding } = this.context.meter;
    for (const hosted of this.lent) if (hosted.isLeader || hosted.state !== 'running') this.lent.delete(hosted);
    const lent = this.lent.size > 0 && { lent: [...this.lent].map(({ member }) => member) };
    if (yielding === undefined) return { ...lent };
    const successors: [MemberId, readonly NodeId[]][] = [];
    for (const hosted of this.context.replicas.all()) {
      const voters = awakeVoters(hosted);
      const nodes = voters.length === 0 ? [] : yielding.successorsAmong(voters);
      if (nodes.length === 0) continue;
      successors.push([hosted.member, nodes]);
      // If this node has only stood in for a slow one, the return is that node's.
      if (!yielding.isSlow(hosted.formerLeaderNode)) this.lent.add(hosted);
    }
    return { awake: successors.map(([member]) => member), successors, ...lent };
  }
}

/** Returns the nodes of a group's voters if this replica leads it and it is not quiescent, and otherwise none. */
function awakeVoters({ isLeader, state, replica }: HostedReplica): NodeId[] {
  const status = isLeader && state === 'running' ? replica?.status() : undefined;
  if (status === undefined || status.core?.quiescent === true) return [];
  const { members, voters } = status.config;
  return members.flatMap(({ id, peerUrls }) => (voters.includes(id) ? (parseReplicaUrl(peerUrls[0])?.node ?? []) : []));
}
