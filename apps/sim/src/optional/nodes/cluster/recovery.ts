import type { InvariantName, SimulationResult } from '@quorate/simulator';
import { HalfFailures } from './half-failures.ts';
import type { NodeCluster } from './node-cluster.ts';
import type { Operator } from './operator.ts';
import { describeGroup, unsettled } from './unsettled.ts';

/** What the check of a recovery needs from the clients. */
export interface RecoveryClients {
  /** Stops their own calls. */
  rest(): void;
  /** Writes to every group that has not taken a write since `sinceMs`, and returns a description of one of them. */
  unserved(sinceMs: number): string | undefined;
  readonly pending: number;
  /** Returns the first thing that the spaces still have to do. Present if the groups are partitions. */
  leftover?(): string | undefined;
}

/** The time limit of each step, in election timeouts. It covers several failed moves with their backoff. */
const stepTimeouts = 200;

/**
 * Checks that a cluster of nodes recovers once the faults have ended. The operator does what only an operator can: remove lost nodes, and
 * revive groups that have lost their majority. Then the cluster must settle, serve every group, and fall silent.
 */
export class Recovery {
  private readonly nodes: NodeCluster;
  private readonly operator: Operator;
  private readonly clients: RecoveryClients;

  constructor(nodes: NodeCluster, operator: Operator, clients: RecoveryClients) {
    this.nodes = nodes;
    this.operator = operator;
    this.clients = clients;
  }

  run(): SimulationResult['ending'] {
    const { nemesis, cluster, world, plan } = this.nodes.scene;
    nemesis.heal();
    this.operator.rest();
    for (const machine of cluster.members) nemesis.supervisor.startIn(machine, 0);
    this.clients.rest();
    if (nemesis.copies.isDivided) return world.runUntil(world.time.nowMs + 10 * plan.electionTimeoutMs) ? 'divided' : 'violation';
    const triesStaleCopy = endsWithStaleCopy(plan.seed) && this.clients.leftover === undefined;
    const isLive =
      this.settle() && this.serve() && this.halfFail() && this.fallSilent() && (!triesStaleCopy || this.refuseStaleCopy());
    if (world.ledger.violations.length > 0) return 'violation';
    return isLive ? 'live' : 'halted';
  }

  private settle(): boolean {
    const unmet = (): string | undefined => this.operator.repair() ?? unsettled(this.nodes);
    if (!this.until('placements-met', unmet)) return false;
    return (
      this.clients.leftover === undefined ||
      this.until('spaces-settle', () => this.operator.repair() ?? this.clients.leftover?.() ?? unmet())
    );
  }

  private serve(): boolean {
    const sinceMs = this.nodes.scene.world.time.nowMs;
    const pending = (): string | undefined =>
      this.clients.pending > 0 ? `${this.clients.pending} calls have not ended` : undefined;
    // The first command makes a broken state machine fail, so the cluster may have to settle again.
    return this.until('progress', () => this.operator.repair() ?? this.clients.unserved(sinceMs) ?? pending()) && this.settle();
  }

  private halfFail(): boolean {
    if (this.clients.leftover !== undefined || !new HalfFailures(this.nodes, this.clients).run()) return true;
    return this.nodes.scene.world.ledger.violations.length === 0 && this.serve();
  }

  /** A group may still be moved for balance, so this waits for a period without any frame or write. */
  private fallSilent(): boolean {
    const { nodes } = this;
    const { world, plan } = nodes.scene;
    const quietMs = 4 * plan.electionTimeoutMs;
    return this.until('quiet-groups', () => {
      const { atMs = 0, member, what } = nodes.lastActivity ?? {};
      if (world.time.nowMs - atMs >= quietMs) return this.operator.repair() ?? unsettled(nodes);
      const group = [...(nodes.directory?.groups.values() ?? [])].find(({ replicas }) =>
        replicas.some((replica) => replica.member === member),
      );
      return `member ${member} ${what} at ${atMs.toFixed(1)} ms${group === undefined ? '' : `: ${describeGroup(nodes, group)}`}`;
    });
  }

  /**
   * Puts back a copy of a data directory that lacks only writes of groups. The directory has been idle meanwhile, so the other nodes can
   * know that the copy is stale only from the traffic of those groups.
   */
  private refuseStaleCopy(): boolean {
    const { nodes } = this;
    const { world, nemesis, cluster, plan } = nodes.scene;
    const group = [...(nodes.directory?.groups.values() ?? [])].find(({ replicas }) => replicas.length > 1);
    const machine = nodes.running.find(({ context }) => context.self === group?.replicas[0]?.node)?.machine;
    // A group that lacks a replica may have no other node that could know.
    if (machine === undefined || group?.replicas.some(({ node }) => nodes.isLost(cluster.member(node))) === true) return true;
    // The directory's only voter commits entries of its own before anybody can refuse it.
    if (machine.replica?.status().config.voters.every((id) => id === machine.id) === true) return true;
    const { record, medium } = machine;
    const image = medium.image();
    if (!this.serve() || !this.serve() || !this.fallSilent()) return false;
    nemesis.supervisor.end(machine, false, 0);
    nemesis.supervisor.retired.add(machine.id);
    const newest = medium.image();
    medium.restore(image);
    machine.record = world.ledger.copyOf(record, record);
    machine.start();
    world.runUntil(world.time.nowMs + plan.electionTimeoutMs);
    const isRefused = (): boolean => machine.failure?.code === 'E_DATA_OLD' && !machine.isUp;
    const accepted = `node ${machine.id} runs on a copy of its data directory that lacks writes of g${group?.id}`;
    // The peers count a link as up only after its handshake, which includes the check.
    if (machine.replica?.status().links.some(({ peer }) => group?.replicas.some(({ node }) => node === peer)) === true)
      world.ledger.violate('older-copies', accepted);
    if (!this.until('older-copies', () => (isRefused() ? undefined : accepted))) return false;
    nodes.count('stale copy refused for writes of groups alone');
    medium.restore(newest);
    record.lives = machine.record.lives;
    machine.record = record;
    nemesis.supervisor.retired.delete(machine.id);
    machine.start();
    return this.settle() && this.serve();
  }

  /** Runs until `problem` returns undefined. Returns false after a violation, or if the operator cannot restore a lost majority. */
  private until(invariant: InvariantName, problem: () => string | undefined): boolean {
    const { world, plan } = this.nodes.scene;
    const limitMs = stepTimeouts * plan.electionTimeoutMs;
    const untilMs = world.time.nowMs + limitMs;
    for (let text = problem(); text !== undefined; text = problem()) {
      if (this.operator.isHelpless) return false;
      if (world.time.nowMs >= untilMs) world.ledger.violate(invariant, `${limitMs} ms after the faults ended, ${text}`);
      if (!world.runUntil(world.time.nowMs + plan.electionTimeoutMs / 4)) return false;
    }
    return true;
  }
}

/** True if the run of a seed ends by starting a node on a stale copy of its data. */
export function endsWithStaleCopy(seed: number): boolean {
  return seed % 3 === 0;
}
