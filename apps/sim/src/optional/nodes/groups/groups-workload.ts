import type { ConsensusError } from '@quorate/interface';
import type { Done } from '@quorate/replica';
import { drawKinds } from '@quorate/simulator/internal';
import type { Assembly, Observer, SimulationContext, SimulationResult } from '@quorate/simulator';
import type { CoverageCounts } from '../../../coverage.ts';
import { NodeCluster, unexpectedCodes } from '../cluster/node-cluster.ts';
import type { NodeBugs, RunningNode } from '../cluster/node-cluster.ts';
import { Recovery } from '../cluster/recovery.ts';
import { describeGroup } from '../cluster/unsettled.ts';
import type { ProtocolUnderTest } from '../../../protocols.ts';
import { pick } from '../../../workloads/pick.ts';
import type { CheckedWorkload, HistoryCheckResult, UnknownCall } from '../../../workloads/workload.ts';
import { GroupOperator } from './group-operator.ts';
import { ListHistories } from './list-histories.ts';
import type { ListCall } from './list-histories.ts';
import { appendCommand, decodeState, ListMachine, machineKey } from './list-machine.ts';

interface PendingCall extends ListCall {
  readonly node: RunningNode;
  readonly calledMs: number;
}

/** Programs on all nodes append numbers to the lists of groups and read them, in periods that leave each group time to quiesce. */
export class GroupsWorkload implements CheckedWorkload {
  readonly clients: readonly [] = [];
  readonly assembly: Assembly;
  judgement: HistoryCheckResult | undefined;
  private readonly scene: SimulationContext;
  private readonly nodes: NodeCluster;
  private readonly operator: GroupOperator;
  private readonly histories: ListHistories;
  private readonly next: () => number;
  private readonly calls = new Set<PendingCall>();
  private readonly unknown: PendingCall[] = [];
  /** When the newest acknowledged write of each group was called. */
  private readonly servedMs = new Map<number, number>();
  private lastValue = 0;
  private answered = 0;
  private isResting = false;

  constructor(scene: SimulationContext, protocol: ProtocolUnderTest, bugs: NodeBugs) {
    this.scene = scene;
    this.next = scene.world.chance.stream(drawKinds.workload);
    const histories = (this.histories = new ListHistories(scene.world.ledger));
    this.nodes = new NodeCluster(scene, {
      protocol,
      bugs,
      machineKey,
      hasUniqueCommands: true,
      createMachine: (version) => new ListMachine(0, () => undefined, version),
      watchMachine: ({ version }, replica) =>
        new ListMachine(
          replica?.group ?? 0,
          (state, { value, index } = { value: 0, index: 0 }) => {
            if (replica !== undefined)
              histories.reached(replica.name, state, value || undefined, index <= this.nodes.inheritedTo(state.group));
          },
          version,
        ),
    });
    this.assembly = this.nodes.assembly;
    this.operator = new GroupOperator(this.nodes);
    // A backup is a read.
    this.operator.onBackup = (name, isLinearizable) => {
      const call = histories.begin(name, undefined, isLinearizable);
      return (chunks) => histories.answered(call, decodeState(Uint8Array.from([...chunks].flatMap((chunk) => [...chunk]))));
    };
  }

  /** A call ends with its node's process. */
  readonly observer: Observer = {
    ended: ({ id }) => {
      for (const call of this.calls) if (call.node.machine.id === id && this.calls.delete(call)) this.unknown.push(call);
    },
  };

  get pending(): number {
    return this.calls.size;
  }

  begin(): void {
    this.operator.begin();
    this.callLater();
  }

  rest(): void {
    this.isResting = true;
  }

  recover(): SimulationResult['ending'] {
    return new Recovery(this.nodes, this.operator, this).run();
  }

  succeededSince(sinceMs: number): number {
    return [...this.servedMs.values()].filter((calledMs) => calledMs > sinceMs).length;
  }

  unserved(sinceMs: number): string | undefined {
    const { directory, running } = this.nodes;
    const groups = [...(directory?.groups.values() ?? [])].filter(
      ({ id, replicas }) => replicas.length > 0 && (this.servedMs.get(id) ?? -1) < sinceMs,
    );
    for (const { name } of groups)
      if (running.length > 0 && ![...this.calls].some((call) => call.name === name))
        this.call(pick(running, this.next()), name, 'write');
    return groups[0] && `g${groups[0].id} takes no writes: ${describeGroup(this.nodes, groups[0])}`;
  }

  check(): void {
    const { histories, nodes } = this;
    for (const [id, { name, seen }] of histories.groups)
      if (seen > 0 && nodes.directory?.groups.has(id) === false && !this.operator.mayHaveRemoved(name))
        this.scene.world.ledger.violate(
          'writes-kept',
          `g${id} (${name}) had ${seen} numbers, and has gone although nobody dropped it`,
        );
    for (const { value } of this.unknown)
      if (value !== undefined && histories.isApplied(value)) nodes.count('call with an unknown outcome was applied');
    this.judgement = { operations: this.answered, partitions: histories.groups.size, unknownPartitions: 0 };
  }

  unknownCalls(): readonly UnknownCall[] {
    return this.unknown.flatMap(({ node, name, value, calledMs }) =>
      value === undefined ? [] : [{ process: node.machine.id, text: `appending ${value} to ${name}`, calledMs }],
    );
  }

  marks(): Partial<CoverageCounts> {
    return this.nodes.marks;
  }

  private callLater(): void {
    const { world, plan } = this.scene;
    const { next } = this;
    world.time.at(world.time.nowMs + (next() * 2000) / plan.workload.operationsPerSecond, () => {
      if (this.isResting) return;
      const { names } = this.operator;
      const { running, settings } = this.nodes;
      const name = pick(names, next());
      const period = Math.floor(world.time.nowMs / (3 * settings.quiesceAfterMs));
      const isBusy = world.chance.draw(drawKinds.workload, names.indexOf(name), period) < 0.55;
      for (let calls = isBusy && running.length > 0 ? pick([1, 1, 1, 3], next()) : 0; calls > 0; calls--)
        this.call(
          pick(running, next()),
          name,
          pick(['write', 'write', 'write', 'linearizable', 'linearizable', 'local'] as const, next()),
        );
      this.callLater();
    });
  }

  private call(node: RunningNode, name: string, kind: 'write' | 'linearizable' | 'local'): void {
    const { world, plan } = this.scene;
    const { router, host } = node.context;
    const value = kind === 'write' ? ++this.lastValue : undefined;
    const call = { ...this.histories.begin(name, value, kind !== 'local'), node, calledMs: world.time.nowMs };
    const [bytes, timeouts] = [pick([0, 40, 400, 1200], this.next()), pick([0.2, 3, 3, 6], this.next())];
    const { process } = node.machine;
    const done: Done = (error, reply) => {
      if (process?.alive !== true) return;
      if (!this.calls.delete(call)) world.ledger.violate('true-outcomes', `a call to ${name} ended twice`);
      else if (error === undefined) this.succeeded(call, reply as Uint8Array);
      else this.failed(call, error);
    };
    this.calls.add(call);
    process?.input(() => {
      const deadlineMs = host.monotonicMs() + timeouts * plan.electionTimeoutMs;
      if (kind === 'write') router.submit(name, machineKey, appendCommand(value ?? 0, bytes), deadlineMs, done);
      else router.query(name, machineKey, new Uint8Array(0), kind, deadlineMs, done);
    });
  }

  private succeeded(call: PendingCall, reply: Uint8Array): void {
    const state = decodeState(reply);
    this.answered += 1;
    this.histories.answered(call, state);
    if (call.node.context.replicas.of(state.group) === undefined) this.nodes.count('call answered at a node without a replica');
    if (call.value === undefined) return;
    this.servedMs.set(state.group, Math.max(call.calledMs, this.servedMs.get(state.group) ?? 0));
    if (this.scene.cluster.leader === undefined) this.nodes.count('write acknowledged without a directory leader');
  }

  private failed(call: PendingCall, { code, message, outcome }: ConsensusError): void {
    if (unexpectedCodes.has(code) || (call.value === undefined && outcome !== 'not-applied'))
      this.scene.world.ledger.violate('true-outcomes', `a call to ${call.name} failed with the outcome ${outcome}: ${message}`);
    if (call.value === undefined) return;
    if (outcome === 'unknown') this.unknown.push(call);
    else {
      this.nodes.count('call failed as not applied');
      this.histories.refused(call.value, message);
    }
  }
}
