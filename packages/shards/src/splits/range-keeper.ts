import { Alarm, propose } from '@quorate/groups/assembly';
import type { DirectoryCommand, HostedReplica, PartitionRecord } from '@quorate/groups/assembly';
import type { Command } from '../format/commands.ts';
import type { Handover } from '../format/fields.ts';
import { endOfKeys } from '../keys.ts';
import type { Key } from '../keys.ts';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { middleKey, topSlice } from './split-keys.ts';

const maxSliceBytes = 512 * 1024;

/**
 * Lets a partition's leader open, split and drop the partition. Each step follows from the partition's state and the directory alone, so any
 * leader can continue. Both may be stale: every command checks its own precondition.
 */
export class RangeKeeper {
  /** A key at which the load asks for a split. */
  hotKey: Key | undefined;
  private readonly context: RoutingContext;
  private readonly hosted: HostedReplica;
  private readonly machine: PartitionMachine;
  private readonly alarm: Alarm;
  private isBusy = false;
  /** True while the directory shows no split of this partition, and none of its other steps is due. */
  private isIdle = false;

  constructor(context: RoutingContext, hosted: HostedReplica, machine: PartitionMachine) {
    this.context = context;
    this.hosted = hosted;
    this.machine = machine;
    this.alarm = new Alarm(context.node.host, () => this.run());
  }

  /** Must be called when the directory or the replica's role has changed. */
  wake(): void {
    this.isIdle = false;
    if (this.hosted.isLeader && !this.isBusy) this.alarm.setIn(0);
  }

  /** Must be called after each command. */
  onCommand(): void {
    const { bytes, records } = this.machine.state;
    if (!this.isIdle || (bytes > this.context.options.partitionBytes && records.size > 1)) this.wake();
  }

  stop(): void {
    this.alarm.stop();
  }

  private run(): void {
    const { directory } = this.context.node;
    const group = directory.groups.get(this.hosted.description.group) as PartitionRecord | undefined;
    this.isBusy = false;
    if (!this.hosted.isLeader || group === undefined || directory.hiddenSpaces.has(group.partition.space)) return;
    const { state } = this.machine;
    const { space, start, splitFrom } = group.partition;
    if (directory.spaces.get(space)?.isDropping === true) {
      if (!state.isShut) this.submit({ do: 'shut' });
      else if (state.transactions.size === 0) this.propose({ do: 'drop', group: group.id });
    } else if (!state.isOpen) {
      const all = { start, end: endOfKeys, entries: [], lastVersion: 0, lastDeletion: 0, kindVersion: 1 };
      if (start === '') this.submit({ do: 'adopt', ...all });
    } else if (state.closing !== undefined) {
      if (state.servedEnd !== state.end) this.handOver(state.closing);
    } else if (splitFrom === undefined) this.split(group);
  }

  private split({ id, partition: { space } }: PartitionRecord): void {
    const { node, options } = this.context;
    const { state } = this.machine;
    const target = node.directory.partitionsOf(space).find(({ partition }) => partition.splitFrom === id);
    if (target !== undefined && state.end <= target.partition.start)
      return this.propose({ do: 'endSplit', space, group: target.id });
    if (target !== undefined) return this.close(target);
    const start = state.bytes > options.partitionBytes ? middleKey(state) : this.hotKey;
    this.hotKey = undefined;
    this.isIdle = start === undefined;
    if (start !== undefined) this.propose({ do: 'split', space, group: id, start });
  }

  /** A closed slice cannot be opened again, so it is closed only while its new owner has a leader that could adopt it. */
  private close({ id: to, partition }: PartitionRecord): void {
    const { machine } = this;
    const { directory, memory } = this.context.node;
    const nodesOf = (group: number): number[] => directory.groups.get(group)?.replicas.map(({ node }) => node) ?? [];
    const own = nodesOf(this.hosted.description.group);
    // An adoption is never refused, so the split waits here while it would add records to a full node.
    const lacksRoom = nodesOf(to).some((node) => !own.includes(node) && memory?.hasRoom(node) === false);
    if (lacksRoom || this.context.pauses.isPaused(partition.space)) {
      this.begin();
      return this.end(false);
    }
    return this.context.client.read(to, { ask: 'status', isLocal: false }, { deadlineMs: this.begin() }, (answer) => {
      if (answer.is !== 'status' || answer.kindVersion < machine.activeVersion) return this.end(false);
      const { start, end } = topSlice(machine, partition.start, this.sliceBytes());
      return this.submit({ do: 'close', start, end, to });
    });
  }

  private handOver({ start, end, to }: Handover): void {
    // The slice may have grown while it waited for its locks, and then needs more than one command.
    const slice = topSlice(this.machine, start, this.sliceBytes());
    this.context.client.submit(to, { do: 'adopt', ...slice }, this.begin(), (answer) => {
      if (answer.is === 'status' && answer.start < end) this.submit({ do: 'release', start: answer.start, to });
      else this.end(false);
    });
  }

  private sliceBytes(): number {
    return Math.min(maxSliceBytes, this.context.options.partitionBytes / 4);
  }

  private submit(command: Command): void {
    this.context.client.submit(this.hosted.description.group, command, this.begin(), ({ is }) =>
      this.end(is !== 'error' && is !== 'shut'),
    );
  }

  private propose(command: DirectoryCommand): void {
    propose(this.context.node.directoryReplica, command, this.begin(), (error) => {
      if (error === undefined && command.do === 'endSplit') this.context.counters.splits += 1;
      this.end(error === undefined);
    });
  }

  /** Begins a step, and returns its deadline. */
  private begin(): number {
    const { host, electionTimeoutMs } = this.context.node;
    this.isBusy = true;
    return host.monotonicMs() + 4 * electionTimeoutMs;
  }

  /** Ends a step. It counts as busy until the next one, so that traffic does not cut a backoff short. */
  private end(hasSucceeded: boolean): void {
    this.alarm.setIn(hasSucceeded ? 0 : this.context.node.electionTimeoutMs / 10);
  }
}
