import { partitionMachineKey } from '@quorate/groups/internal';
import type { NodeContext } from '@quorate/groups/assembly';
import { invariant } from '@quorate/interface';
import { DurablePartition, PartitionMachine, startShards } from '@quorate/shards/internal';
import type { Shards, SpaceRestore } from '@quorate/shards/internal';
import { drawKinds } from '@quorate/simulator/internal';
import type { Assembly, Observer, SimulationContext, SimulationResult } from '@quorate/simulator';
import type { CoverageCounts } from '../../../coverage.ts';
import { NodeCluster } from '../cluster/node-cluster.ts';
import type { RunningNode } from '../cluster/node-cluster.ts';
import { Recovery } from '../cluster/recovery.ts';
import type { ProtocolUnderTest } from '../../../protocols.ts';
import { pick } from '../../../workloads/pick.ts';
import type { CheckedWorkload, HistoryCheckResult, UnknownCall } from '../../../workloads/workload.ts';
import { CallFaults } from './call-faults.ts';
import { countPaths } from './count-paths.ts';
import { drawCall, listsIn } from './draw-call.ts';
import { NodeStores } from './node-stores.ts';
import { LateCommits } from './late-commits.ts';
import { KeySet, listRecords, recordKind } from './list-records.ts';
import { PartitionChecks } from './partition-checks.ts';
import { rangeActions } from './range-actions.ts';
import { RecordClient } from './record-client.ts';
import { RecordHistory } from './record-history.ts';
import { RestoreClient } from './restore-client.ts';
import { SnapshotClient } from './snapshot-client.ts';
import { SalvageTrials } from './salvage/salvage-trials.ts';
import type { SalvageBugs } from './salvage/salvage-trials.ts';
import { SpaceOperator } from './space-operator.ts';

/** Decorators that inject known bugs into nodes with spaces. They change their argument. */
export interface ShardBugs {
  readonly machine?: (machine: PartitionMachine) => void;
  readonly shards?: (shards: Shards) => void;
  readonly restore?: (restore: SpaceRestore) => void;
  readonly salvage?: SalvageBugs;
}

/** A partition holds four records. */
const options = { partitionBytes: 1024, splitCommandsPerSecond: 10_000, quotaBytes: 2 ** 30 };

/** Programs on all nodes append numbers to lists in two spaces and read them, while the set of keys grows and the partitions split. */
export class ShardsWorkload implements CheckedWorkload {
  readonly clients: readonly [] = [];
  readonly assembly: Assembly;
  judgement: HistoryCheckResult | undefined;
  private readonly scene: SimulationContext;
  private readonly nodes: NodeCluster;
  private readonly stores: NodeStores;
  private readonly operator: SpaceOperator;
  private readonly faults: CallFaults;
  private readonly lateCommits = new LateCommits();
  private readonly keys: KeySet;
  private readonly partitions: PartitionChecks;
  private readonly history: RecordHistory;
  private readonly snapshots: SnapshotClient;
  private readonly restores: RestoreClient;
  private readonly salvages: SalvageTrials;
  private readonly next: () => number;
  /** One for each process that has begun. */
  private readonly programs = new Map<NodeContext, RecordClient>();
  private lastValue = 0;
  private nextGrowthMs = 0;
  private phase: 'faults' | 'settling' | 'last writes' | 'last reads' = 'faults';
  /** The number of calls with an unknown outcome when the last writes began. */
  private unknownBefore = 0;

  constructor(scene: SimulationContext, protocol: ProtocolUnderTest, bugs: ShardBugs) {
    this.scene = scene;
    this.next = scene.world.chance.stream(drawKinds.workload);
    this.stores = new NodeStores(scene);
    this.nodes = new NodeCluster(scene, {
      protocol,
      bugs: {},
      machineKey: partitionMachineKey(recordKind),
      hasUniqueCommands: false,
      hasOwnEngines: true,
      createMachine: (version, machine) => {
        const [kind, store] = [{ ...listRecords, version }, machine && this.stores.of(machine)];
        return store === undefined ? new PartitionMachine(kind) : new DurablePartition(kind, true, store);
      },
      watchMachine: (machine, description) => {
        invariant(machine instanceof PartitionMachine, 'every group must be a partition');
        bugs.machine?.(machine);
        if (description !== undefined) this.partitions.watch(machine, description);
        return machine;
      },
      onBegin: (node) => this.start(node, bugs),
    });
    this.assembly = this.nodes.assembly;
    this.keys = new KeySet(scene.plan.workload.keys);
    this.partitions = new PartitionChecks(this.nodes, this.keys);
    this.history = new RecordHistory(scene.world.ledger, this.keys, this.partitions);
    this.snapshots = new SnapshotClient({ nodes: this.nodes, keys: this.keys, history: this.history });
    this.restores = new RestoreClient(this.nodes, bugs.restore);
    const pending = () => [...this.programs.values()].flatMap((program) => [...program.pending]);
    const truth = { ended: this.history.transactions, pending, keys: this.keys, partitions: this.partitions };
    this.salvages = new SalvageTrials(this.nodes, truth, bugs, this.stores);
    this.faults = new CallFaults(this.nodes);
    const ranges = rangeActions(this.keys, () => this.nodes.running.map(({ context }) => this.programAt(context)));
    this.operator = new SpaceOperator(this.nodes, (context) => this.programAt(context).shards, {
      ...this.faults.actions,
      ...this.lateCommits.actions,
      ...ranges,
    });
  }

  readonly observer: Observer = {
    ended: ({ id }) => {
      for (const program of this.programs.values()) if (program.node.machine.id === id) program.ended();
    },
  };

  get pending(): number {
    return [...this.programs.values()].reduce((sum, { pending }) => sum + pending.size, 0);
  }

  begin(): void {
    this.operator.begin();
    this.snapshots.begin();
    this.restores.begin();
    this.callLater();
  }

  rest(): void {
    this.phase = 'settling';
    this.faults.heal();
    this.lateCommits.heal();
    this.snapshots.rest();
    this.restores.rest();
  }

  recover(): SimulationResult['ending'] {
    return new Recovery(this.nodes, this.operator, this).run();
  }

  succeededSince(): number {
    return this.history.transactions.filter(({ outcome }) => outcome === 'ok').length;
  }

  leftover(): string | undefined {
    if (this.pending > 0) return `${this.pending} calls have not ended`;
    return (
      this.snapshots.leftover() ??
      this.restores.leftover() ??
      this.partitions.leftover(options.partitionBytes) ??
      this.stores.leftover(this.nodes.running)
    );
  }

  /** Appends to every list that exists, in two transactions that conflict, and then reads every key. All these calls must succeed, but writes in doubt are repeated. */
  unserved(): string | undefined {
    const { keys, nodes, partitions } = this;
    if (this.phase === 'last reads') return undefined;
    if (this.pending > 0) return `${this.pending} calls have not ended`;
    const spaces = [...(nodes.directory?.spaces.keys() ?? [])];
    const timeoutMs = 20 * this.scene.plan.electionTimeoutMs;
    const unknown = [...this.programs.values()].reduce((sum, program) => sum + program.unknown.length, 0);
    this.phase = this.phase === 'settling' || unknown > this.unknownBefore ? 'last writes' : 'last reads';
    this.unknownBefore = unknown;
    this.snapshots.take(timeoutMs);
    const lists = spaces.flatMap((space) => keys.lists.flatMap((key) => (partitions.listOf(space, key) ? { space, key } : [])));
    if (this.phase === 'last reads')
      for (const space of spaces)
        this.anyProgram()?.read(
          keys.all.map((key) => ({ space, key })),
          timeoutMs,
        );
    else if (lists.length > 0)
      for (const chosen of [lists, lists.slice(0, 2)])
        this.anyProgram()?.transact(
          chosen.map((key) => ({ ...key, does: 'append' })),
          timeoutMs,
        );
    return 'the last calls have not been made';
  }

  check(): void {
    const { history, keys, nodes, partitions } = this;
    for (const program of this.programs.values()) program.ended();
    // A dropped space cannot be read, but its last state must fit the others: it has shared transactions with them.
    for (const space of partitions.spaces)
      if (nodes.directory?.spaces.has(space) === false && this.phase === 'last reads') {
        const call = history.begin({ process: 0, note: 'the last state of a dropped space', appends: [] });
        history.observed(
          call,
          keys.all.map((key) => ({ space, key, list: partitions.listOf(space, key) ?? [] })),
        );
      }
    history.check();
    for (const { unknown, shards } of this.programs.values()) {
      nodes.count('partition split', shards.counters.splits);
      nodes.count('partition merged', shards.counters.merges);
      nodes.count('call on a hot key forwarded', shards.counters.forwarded);
      nodes.count('call committed in a batch', shards.counters.batched);
      nodes.count('transaction over several partitions committed', shards.counters.commits);
      for (const { appends } of unknown)
        if (appends.some(({ space, key, value }) => partitions.listOf(space, key)?.includes(value)))
          nodes.count('call with an unknown outcome was applied');
    }
    this.judgement = { operations: this.succeededSince(), partitions: 1, unknownPartitions: 0 };
  }

  unknownCalls(): readonly UnknownCall[] {
    return [...this.programs.values()].flatMap(({ unknown }) =>
      unknown.map(({ process, appends, calledMs }) => {
        const keys = appends.map(({ space, key }) => `${space}/${key}`);
        return { process, calledMs, text: `appending ${appends[0]?.value} to ${keys.join(', ')}` };
      }),
    );
  }

  marks(): Partial<CoverageCounts> {
    return this.nodes.marks;
  }

  private start(node: RunningNode, bugs: ShardBugs): void {
    const { nodes, keys, history } = this;
    const shards = startShards(node.context, options);
    const mustSucceed = (): boolean => this.phase.startsWith('last');
    const program = new RecordClient({ nodes, keys, history, nextValue: () => ++this.lastValue, mustSucceed }, node, shards);
    countPaths(nodes, shards, (deadlineMs) => [...program.pending].some(({ readsUntilMs }) => readsUntilMs === deadlineMs));
    this.faults.attach(node, shards);
    this.lateCommits.attach(shards);
    bugs.shards?.(shards);
    this.snapshots.attach(program);
    this.restores.attach(program);
    this.programs.set(node.context, program);
  }

  private programAt(context: NodeContext): RecordClient {
    const program = this.programs.get(context);
    invariant(program !== undefined, 'a node that has begun must have a program');
    return program;
  }

  private anyProgram(): RecordClient | undefined {
    const { running } = this.nodes;
    return running.length === 0 ? undefined : this.programAt(pick(running, this.next()).context);
  }

  /** Appends to the lists that are due and do not exist yet, so that partitions split even if few other calls succeed. */
  private createLists(used: number): void {
    const { world, plan } = this.scene;
    const program = world.time.nowMs < this.nextGrowthMs ? undefined : this.anyProgram();
    if (program === undefined) return;
    for (const { id: space, name } of program.node.context.directory.spaces.values()) {
      const missing = listsIn(name, this.keys, used).filter((key) => this.partitions.listOf(space, key) === undefined);
      if (missing.length === 0) continue;
      this.nextGrowthMs = world.time.nowMs + plan.electionTimeoutMs;
      program.transact(
        missing.map((key) => ({ space, key, does: 'append' })),
        2 * plan.electionTimeoutMs,
      );
    }
  }

  private callLater(): void {
    const { world, plan } = this.scene;
    const { keys, next } = this;
    world.time.at(world.time.nowMs + (next() * 3000) / plan.workload.operationsPerSecond, () => {
      if (this.phase !== 'faults') return;
      const used = Math.min(keys.lists.length, 5 + Math.floor(((keys.lists.length - 3) * world.time.nowMs) / plan.chaosMs));
      this.salvages.maybeRun();
      this.createLists(used);
      for (let calls = pick([1, 1, 1, 3], next()); calls > 0; calls--) {
        const program = this.anyProgram();
        const timeoutMs = pick([0.05, 0.5, 3, 3, 6, 6, 6, 6], next()) * plan.electionTimeoutMs;
        if (program !== undefined) drawCall(program, { keys, used, timeoutMs, next });
      }
      this.callLater();
    });
  }
}
