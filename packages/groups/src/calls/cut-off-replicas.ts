import type { ControlContext } from '../node/control-context.ts';
import type { HostedReplica } from '../replicas/hosted-replica.ts';

/** Knows which of this node's replicas may be cut off from a leader that other replicas reach. */
export class CutOffReplicas {
  private readonly context: ControlContext;
  private readonly leaderlessSinceMs = new WeakMap<HostedReplica, number>();

  constructor(context: ControlContext) {
    this.context = context;
    context.replicas.watch((hosted, { type }) => {
      if (type === 'role' || type === 'started') this.leaderlessMs(hosted);
    });
    // Multi-Paxos keeps naming a leader that it has lost.
    context.network.watch(() => {
      for (const hosted of context.replicas.all()) this.leaderlessMs(hosted);
    });
  }

  /**
   * Returns `cut-off` if the replica reaches no leader, and only some of the group's other nodes. That is also how the loss of the
   * leader's node begins, so for the time of an election the answer is `suspected`. A replica that has withdrawn is cut off too.
   */
  stateOf(hosted: HostedReplica): 'linked' | 'suspected' | 'cut-off' {
    const { directory, network, self, electionTimeoutMs } = this.context;
    if (hosted.replica?.hooks.diskStall.isStalled === true) return 'cut-off';
    const leaderlessMs = this.leaderlessMs(hosted);
    if (leaderlessMs === undefined) return 'linked';
    const others = directory.groups.get(hosted.description.group)?.replicas.filter(({ node }) => node !== self) ?? [];
    const reached = others.filter(({ node }) => network.isUp(node)).length;
    if (reached === 0 || reached === others.length) return 'linked';
    return leaderlessMs < electionTimeoutMs / 2 ? 'suspected' : 'cut-off';
  }

  private leaderlessMs(hosted: HostedReplica): number | undefined {
    const { network, host, self } = this.context;
    const { leaderNode } = hosted;
    if (hosted.isLeader || (leaderNode !== undefined && (leaderNode === self || network.isUp(leaderNode))))
      return void this.leaderlessSinceMs.delete(hosted);
    const now = host.monotonicMs();
    const sinceMs = this.leaderlessSinceMs.get(hosted) ?? now;
    this.leaderlessSinceMs.set(hosted, sinceMs);
    return now - sinceMs;
  }
}
