import { ConsensusError } from '@quorate/interface';
import { Alarm } from '@quorate/runtime/internal';
import type { GroupId, HostedReplica } from '@quorate/groups/assembly';
import { notApplied } from '../errors.ts';
import { decodeQuery } from '../format/queries.ts';
import type { Query } from '../format/queries.ts';
import { encodeReply } from '../format/replies.ts';
import { PartitionMachine } from '../partition/partition-machine.ts';
import type { PartitionListener } from '../partition/partition-machine.ts';
import type { WaitRequest } from '../routing/partition-client.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { KeySample } from '../splits/key-sample.ts';
import { MergePlanner } from '../splits/merge-planner.ts';
import type { Usage } from '../splits/merge-planner.ts';
import { RangeKeeper } from '../splits/range-keeper.ts';
import { TransactionRecovery } from '../transactions/recovery.ts';
import { DiskReclaimer } from './disk-reclaimer.ts';
import { KeyWaits } from './key-waits.ts';
import { QuotaMonitor } from './quota-monitor.ts';

/** A running replica of a partition, with the work that goes on beside its state machine. */
export interface HostedPartition {
  readonly hosted: HostedReplica;
  readonly machine: PartitionMachine;
  readonly waits: KeyWaits;
  readonly recovery: TransactionRecovery;
  readonly keeper: RangeKeeper;
  readonly planner: MergePlanner;
  readonly reclaimer: DiskReclaimer;
  readonly sample: KeySample;
}

/** The load of partitions is compared once in so many election timeouts. */
const loadPeriod = 5;

/** The partitions that have a running replica on this node, unless its state is wrong. */
export class HostedPartitions {
  /** By replica, because a node has two of one group while a failed one, which runs again, is being replaced. */
  readonly running: Map<HostedReplica, HostedPartition> = new Map();
  /** The number of queries that wait for a key here. */
  waiting = 0;
  private readonly context: RoutingContext;
  private readonly quota: QuotaMonitor;
  private readonly loadAlarm: Alarm;
  private isStopped = false;

  constructor(context: RoutingContext) {
    const { replicas, directory, network, requests, host } = context.node;
    this.context = context;
    this.quota = new QuotaMonitor(context, () => this.bytes());
    this.loadAlarm = new Alarm(host, () => this.compareLoad());
    replicas.watch((hosted, { type }) => this.onReplica(hosted, type));
    for (const hosted of replicas.all()) if (hosted.state === 'running') this.onReplica(hosted, 'started');
    directory.watch((id) => {
      this.quota.wake();
      const changed =
        id === undefined ? this.running.values() : [this.of(id), this.of(directory.groups.get(id)?.partition?.splitFrom ?? 0)];
      for (const partition of changed) {
        partition?.keeper.wake();
        partition?.planner.wake();
      }
    });
    network.watch((_node, isUp) => {
      if (!isUp) for (const { recovery } of this.running.values()) recovery.wake(0);
    });
    requests.serve<WaitRequest, boolean>('partition-wait', (request, reply, _from, bytes) => this.wait(request, bytes, reply));
    requests.serve<GroupId, Usage>('partition-usage', (group, reply) =>
      reply(this.of(group)?.planner.usage() ?? notApplied('E_NOT_READY', 'this node has no current replica of the partition.')),
    );
  }

  /** Returns this node's replica of a partition. */
  of(group: GroupId): HostedPartition | undefined {
    const hosted = this.context.node.replicas.of(group);
    return hosted && this.running.get(hosted);
  }

  /** The size of the partitions here. */
  bytes(): number {
    let bytes = 0;
    for (const { machine } of this.running.values()) bytes += machine.state.bytes;
    return bytes;
  }

  stop(): void {
    this.isStopped = true;
    this.quota.stop();
    this.loadAlarm.stop();
    for (const hosted of this.running.keys()) this.remove(hosted);
  }

  private onReplica(hosted: HostedReplica, event: string): void {
    // The work beside a state machine reads its records directly, so it ends while they are known to be wrong.
    if (hosted.stateProblem() !== undefined) return this.remove(hosted);
    const isBack = event === 'standing' && hosted.state === 'running' && !this.running.has(hosted);
    if (isBack) return this.onReplica(hosted, 'started');
    if (event === 'started' && hosted.machine instanceof PartitionMachine && !this.isStopped) this.add(hosted, hosted.machine);
    const partition = this.running.get(hosted);
    if (partition === undefined) return;
    if (event === 'stopped' || event === 'fatal') this.remove(hosted);
    else if (event === 'role' || event === 'started') {
      partition.keeper.wake();
      partition.planner.wake();
      partition.recovery.wake(0);
    }
  }

  private add(hosted: HostedReplica, machine: PartitionMachine): void {
    const { context } = this;
    const { host } = context.node;
    const partition: HostedPartition = {
      hosted,
      machine,
      waits: new KeyWaits(host, machine),
      recovery: new TransactionRecovery(context, hosted, machine),
      keeper: new RangeKeeper(context, hosted, machine),
      planner: new MergePlanner(context, hosted, machine),
      reclaimer: new DiskReclaimer(context, hosted, machine),
      sample: new KeySample(),
    };
    this.running.set(hosted, partition);
    machine.listener = this.listenerOf(partition);
  }

  private listenerOf({ waits, recovery, keeper, planner, reclaimer, sample }: HostedPartition): PartitionListener {
    return (command, freed) => {
      const changesRange = command === undefined || command.do === 'adopt' || command.do === 'release' || command.do === 'shut';
      waits.onChange(changesRange ? undefined : freed);
      if (command?.do === 'run' || command?.do === 'prepare') {
        if (sample.commands === 0) this.loadAlarm.setIn(loadPeriod * this.context.node.electionTimeoutMs);
        sample.add(command.steps[0]?.key ?? '');
      }
      if (changesRange || command.do === 'close') keeper.wake();
      else keeper.onCommand();
      planner.onCommand();
      reclaimer.wake();
      recovery.wake();
      this.quota.wake();
    };
  }

  private remove(hosted: HostedReplica): void {
    const partition = this.running.get(hosted);
    if (partition === undefined) return;
    this.running.delete(hosted);
    partition.machine.listener = undefined;
    for (const task of [partition.waits, partition.recovery, partition.keeper, partition.planner, partition.reclaimer])
      task.stop();
    this.quota.wake();
  }

  private wait(
    { group, ordinal, timeoutMs }: WaitRequest,
    bytes: Uint8Array,
    reply: (result: boolean | ConsensusError, bytes?: Uint8Array) => void,
  ): void {
    const { host, options, electionTimeoutMs } = this.context.node;
    const waits = this.of(group)?.waits;
    const query = queryIn(bytes);
    if (query instanceof ConsensusError) return reply(query);
    if (waits === undefined) return reply(notApplied('E_NOT_READY', 'this node has no running replica of the partition.'));
    if (this.waiting >= options.limits.pendingReads)
      return reply(notApplied('E_OVERLOADED', 'too many calls wait for keys here.'));
    this.waiting += 1;
    return waits.add(query, ordinal, host.monotonicMs() + Math.min(timeoutMs, electionTimeoutMs), (answer, isStalled) => {
      this.waiting -= 1;
      reply(isStalled, answer && encodeReply(answer));
    });
  }

  /** Two halves of a partition have half of its commands each, so the threshold of two thirds ends the splitting. */
  private compareLoad(): void {
    const { node, options } = this.context;
    const partitions = [...this.running.values()];
    const total = partitions.reduce((sum, { sample }) => sum + sample.commands, 0);
    const isBusy = total * 1000 >= options.splitCommandsPerSecond * loadPeriod * node.electionTimeoutMs;
    for (const { sample, keeper, planner, hosted } of partitions) {
      planner.onLoad((sample.commands * 1000) / (loadPeriod * node.electionTimeoutMs));
      keeper.hotKey = sample.endPeriod(isBusy && hosted.isLeader && 3 * sample.commands > 2 * total);
      if (keeper.hotKey !== undefined) keeper.wake();
    }
  }
}

function queryIn(bytes: Uint8Array): Query | ConsensusError {
  try {
    return decodeQuery(bytes);
  } catch (error) {
    return notApplied('E_VERSION', `${(error as Error).message}.`);
  }
}
