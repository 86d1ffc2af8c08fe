import type { Host, MemoryUse } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import { addUse, lowerUse, MemoryBudget, memoryGateOf, noMemory, usedShare } from '@quorate/replica/internal';
import type { MemoryLevel, MemorySource } from '@quorate/replica/internal';
import type { NodeRequests } from '../calls/node-requests.ts';
import { Alarm } from '../controller/alarm.ts';
import type { DirectoryMachine } from '../directory/directory-machine.ts';
import type { GroupId, NodeId } from '../identifiers.ts';
import type { NodeNetwork } from '../network/node-network.ts';

interface Context {
  readonly host: Host;
  readonly self: NodeId;
  readonly electionTimeoutMs: number;
  readonly network: NodeNetwork;
  readonly requests: NodeRequests;
  readonly directory: DirectoryMachine;
}

type Report = Pick<MemoryLevel, 'use' | 'limit'>;

/** A node reports its use whenever that has crossed one of so many steps up to its limit. */
const steps = 32;

/**
 * Limits all replicas of a node by one budget, and exchanges its use with the other nodes, so that a leader knows when a follower's
 * node is full. The reports need no quorum of the directory. An older release refuses them, and counts as unlimited.
 */
export class NodeMemory {
  readonly budget: MemoryBudget;
  /** Called when the use has crossed a step. */
  onStep: () => void = () => {};
  private readonly context: Context;
  private readonly alarm: Alarm;
  private readonly gates = new Map<GroupId, ReturnType<typeof memoryGateOf>>();
  private readonly reports = new Map<NodeId, Report>();
  /** The step that each connected node was last told. */
  private readonly told = new Map<NodeId, number>();
  /** For other nodes, the use of the groups that they have in common with this one, as of this node's use `own`. */
  private common = { own: noMemory, dueMs: 0, byNode: new Map<NodeId, MemoryUse>() };
  private step = 0;
  private isAwake = false;

  constructor(context: Context, source: MemorySource) {
    this.context = context;
    this.budget = new MemoryBudget(source, context.host);
    this.budget.onChange = this.wake;
    this.alarm = new Alarm(context.host, () => this.announce());
    context.requests.serve<Report, boolean>('memory', (report, reply, from) => {
      this.reports.set(from, report);
      this.wake();
      reply(true);
    });
    context.network.watch((node) => {
      this.told.delete(node);
      this.wake();
    });
    context.directory.watch(this.wake);
    this.wake();
  }

  /** Counts a replica that has not started yet. Returns the function to call when it has ended. */
  add(group: GroupId, replica: Replica): () => void {
    const gate = memoryGateOf(replica);
    gate.limitBy(this.budget, () => this.levelsOf(group));
    this.gates.set(group, gate);
    return () => void (this.gates.get(group) === gate && this.gates.delete(group));
  }

  /** False if a node is known to be full, or to have no room for a copy of this node's replica of `group`. */
  hasRoom(node: NodeId, group?: GroupId): boolean {
    const use = this.budget.use();
    const level = node === this.context.self ? { use, limit: this.budget.limit } : this.levelOf(node);
    const added = (group === undefined ? undefined : this.gates.get(group)?.use) ?? noMemory;
    // A full node exceeds its limit a little, and an equal node must be able to replace it.
    return level === undefined || usedShare(addUse(level.use, added), level.limit) < (group === undefined ? 1 : 1.25);
  }

  stop(): void {
    this.alarm.stop();
  }

  private readonly wake = (): void => {
    if (this.isAwake) return;
    this.isAwake = true;
    this.alarm.setIn(this.context.electionTimeoutMs / 50);
  };

  private announce(): void {
    const { host, self, electionTimeoutMs, network, requests, directory } = this.context;
    const { budget, reports, told } = this;
    for (const node of reports.keys()) if (!directory.nodes.has(node) && !network.isUp(node)) reports.delete(node);
    budget.lowestLimit = [...reports.values()].reduce((lowest, { limit }) => lowerUse(lowest, limit), budget.limit);
    const report: Report = { use: budget.use(), limit: budget.limit };
    const step = Math.floor(steps * usedShare(report.use, report.limit));
    if (step !== this.step) this.onStep();
    this.step = step;
    this.isAwake = false;
    if (budget.isStale) this.wake();
    // A state that does not report its use is seen to shrink only after a later garbage collection.
    else if (step >= steps) this.alarm.setIn(2 * electionTimeoutMs);
    for (const node of directory.nodes.keys()) {
      if (node === self || told.get(node) === step || !network.isUp(node)) continue;
      told.set(node, step);
      requests.ask(node, 'memory', report, host.monotonicMs() + 4 * electionTimeoutMs, (error) => {
        if (error?.code === 'E_VERSION') reports.delete(node);
        else if (error !== undefined && told.delete(node)) this.alarm.setIn(electionTimeoutMs);
      });
    }
  }

  /** A node that the group is only planned for holds nothing of it yet. */
  private levelsOf(group: GroupId): readonly MemoryLevel[] {
    const levels: MemoryLevel[] = [];
    for (const { node, genesis } of this.context.directory.groups.get(group)?.replicas ?? []) {
      const level = genesis && this.levelOf(node);
      if (level !== undefined) levels.push(level);
    }
    return levels;
  }

  /**
   * A node that lags reports too little, and one that is down could never report that it has room again. Both must still hold
   * the groups that they share with this node.
   */
  private levelOf(node: NodeId): MemoryLevel | undefined {
    const { network, directory } = this.context;
    const report = this.reports.get(node);
    if (report === undefined) return undefined;
    const { limit } = report;
    const reported = network.isUp(node) ? report.use : noMemory;
    const common = this.commonUse(node, limit);
    const use = usedShare(common, limit) > usedShare(reported, limit) ? common : reported;
    return { name: directory.nodes.get(node)?.name ?? '', use, limit };
  }

  private commonUse(node: NodeId, limit: MemoryUse): MemoryUse {
    const { host, directory, electionTimeoutMs } = this.context;
    const own = this.budget.use();
    // The sum takes a pass over all groups, which is not worth it far below the limit or after a small change.
    if (usedShare(own, limit) < 1 / 2) return noMemory;
    const change = Math.abs(usedShare(own, limit) - usedShare(this.common.own, limit));
    if (change > 1 / steps || host.monotonicMs() >= this.common.dueMs) {
      const byNode = new Map<NodeId, MemoryUse>();
      for (const [group, { use }] of this.gates)
        for (const replica of directory.groups.get(group)?.replicas ?? [])
          if (replica.genesis !== undefined) byNode.set(replica.node, addUse(byNode.get(replica.node) ?? noMemory, use));
      this.common = { own, dueMs: host.monotonicMs() + electionTimeoutMs / 4, byNode };
    }
    return this.common.byNode.get(node) ?? noMemory;
  }
}
