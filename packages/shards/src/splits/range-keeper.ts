import { Alarm } from '@quorate/runtime/internal';
import { propose } from '@quorate/groups/internal';
import type { GroupId, HostedReplica, PartitionRecord } from '@quorate/groups/assembly';
import type { DirectoryCommand } from '@quorate/groups/internal';
import type { Command } from '../format/commands.ts';
import type { Handover } from '../format/fields.ts';
import { endOfKeys } from '../keys.ts';
import type { Key } from '../keys.ts';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import { unlessReadFails } from '../partition/records.ts';
import type { Answer } from '../routing/partition-client.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { hasRoomFor } from './has-room-for.ts';
import { splitKey, topSlice } from './split-keys.ts';
import type { SplitSearch } from './split-keys.ts';

const maxSliceBytes = 512 * 1024;
/** A merged partition stays for so many election timeouts, because dropping it ends the calls still on their way with an unknown outcome. */
const lingerTimeouts = 2;
/** The election timeouts that a step may take, and those that a slice may take on a narrow link. */
const stepTimeouts = 4;
const sliceTimeouts = 120;

/**
 * Lets a partition's leader open, split, merge and drop the partition. Each step follows from the partition's state and the directory alone, so any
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
  private dropAtMs: number | undefined;
  /** It is kept only from one step to the next. */
  private search: SplitSearch | undefined;

  constructor(context: RoutingContext, hosted: HostedReplica, machine: PartitionMachine) {
    this.context = context;
    this.hosted = hosted;
    this.machine = machine;
    this.alarm = new Alarm(context.node.host, () => unlessReadFails(() => this.run()));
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
    const { search } = this;
    [this.isBusy, this.search] = [false, undefined];
    if (!this.hosted.isLeader || group === undefined || directory.hiddenSpaces.has(group.partition.space)) return;
    const { state } = this.machine;
    const { space, start, splitFrom, mergeInto, isMerged } = group.partition;
    if (directory.spaces.get(space)?.isDropping === true) {
      if (!state.isShut) this.submit({ do: 'shut' });
      else if (state.transactions.size === 0) this.propose({ do: 'drop', group: group.id });
    } else if (isMerged === true) this.dropLater(group);
    else if (!state.isOpen) {
      const all = { start, end: endOfKeys, entries: [], lastVersion: 0, lastDeletion: 0, kindVersion: 1 };
      if (start === '') this.submit({ do: 'adopt', ...all });
    } else if (state.closing !== undefined) {
      if (state.servedEnd !== state.end) this.handOver(state.closing);
    } else if (mergeInto !== undefined) this.merge(group, mergeInto);
    else if (splitFrom === undefined) this.split(group, search);
  }

  /** Other participants may still ask for a commit that the partition remembers, and would take a dropped group for an abort. */
  private merge(group: PartitionRecord, into: GroupId): void {
    const { space, start } = group.partition;
    const { end, transactions } = this.machine.state;
    if (end > start) this.close(group, into, start);
    else if (transactions.size === 0) this.propose({ do: 'endMerge', space, group: group.id });
  }

  private dropLater({ id }: PartitionRecord): void {
    const { host, electionTimeoutMs } = this.context.node;
    this.dropAtMs ??= host.monotonicMs() + lingerTimeouts * electionTimeoutMs;
    if (host.monotonicMs() < this.dropAtMs) this.alarm.set(this.dropAtMs);
    else this.propose({ do: 'drop', group: id });
  }

  private split(group: PartitionRecord, search: SplitSearch = { above: 0 }): void {
    const [{ id }, { space }] = [group, group.partition];
    const { node, options } = this.context;
    const { state } = this.machine;
    const partitions = node.directory.partitionsOf(space);
    const target = partitions.find(({ partition }) => partition.splitFrom === id);
    if (target !== undefined && state.end <= target.partition.start)
      return this.propose({ do: 'endSplit', space, group: target.id });
    if (target !== undefined) return this.close(group, target.id, target.partition.start);
    // The end of the merge changes this partition's record, and so wakes it.
    this.isIdle = partitions.some(({ partition }) => partition.mergeInto === id);
    if (this.isIdle) return;
    const start = state.bytes > options.partitionBytes ? splitKey(state, options.partitionBytes, search) : this.hotKey;
    if (start === false) {
      this.search = search;
      return this.goOn();
    }
    this.hotKey = undefined;
    this.isIdle = start === undefined;
    if (start !== undefined) this.propose({ do: 'split', space, group: id, start });
  }

  /** A closed slice cannot be opened again, so it is closed only while its new owner has a leader that could adopt it. */
  private close({ id, partition }: PartitionRecord, to: GroupId, lowest: Key): void {
    const { machine } = this;
    if (!hasRoomFor(this.context.node, id, to) || this.context.pauses.isPaused(partition.space)) {
      this.begin();
      return this.end(false);
    }
    if (!machine.loadTop(lowest, this.sliceBytes())) return this.goOn();
    return this.context.client.read(to, { ask: 'status', isLocal: false }, { deadlineMs: this.begin() }, (answer) => {
      if (answer.is !== 'status' || answer.kindVersion < machine.activeVersion) return this.end(false);
      const slice = unlessReadFails(
        () => machine.loadTop(lowest, this.sliceBytes()) && topSlice(machine, lowest, this.sliceBytes()),
      );
      if (slice === undefined || slice === false) return this.goOn();
      return this.submit({ do: 'close', start: slice.start, end: slice.end, to });
    });
  }

  private handOver({ start, end, to }: Handover): void {
    if (!this.machine.loadTop(start, this.sliceBytes())) return this.goOn();
    // The slice may have grown while it waited for its locks, and then needs more than one command.
    const slice = topSlice(this.machine, start, this.sliceBytes());
    this.sendSlice(to, { do: 'adopt', ...slice }, (answer) => {
      if (answer.is === 'status' && answer.start < end) this.submit({ do: 'release', start: answer.start, to });
      else this.end(false);
    });
  }

  /**
   * A late slice may still be on its way, and copies would fill a narrow link for good. So empty commands follow the slice, which counts as
   * lost only if one of them is answered first. `done` then gets that answer.
   */
  private sendSlice(to: GroupId, adopt: Command, done: (answer: Answer) => void): void {
    const { client, node } = this.context;
    const deadlineMs = node.host.monotonicMs() + sliceTimeouts * node.electionTimeoutMs;
    let isAnswered = false;
    const overdue = new Alarm(node.host, () => send({ do: 'nothing' }));
    const send = (command: Command): void => {
      overdue.set(this.begin());
      client.submit(to, command, deadlineMs, (answer) => {
        if (isAnswered) return;
        isAnswered = true;
        overdue.stop();
        done(answer);
      });
    };
    send(adopt);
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
      if (error === undefined && command.do === 'endMerge') this.context.counters.merges += 1;
      this.end(error === undefined);
    });
  }

  /** Repeats a step that has more to read from the disk. A timer without a delay might run in the same turn. */
  private goOn(): void {
    this.isBusy = true;
    this.alarm.setIn(1);
  }

  /** Begins a step, and returns its deadline. */
  private begin(): number {
    const { host, electionTimeoutMs } = this.context.node;
    this.isBusy = true;
    return host.monotonicMs() + stepTimeouts * electionTimeoutMs;
  }

  /** Ends a step. It counts as busy until the next one, so that traffic does not cut a backoff short. */
  private end(hasSucceeded: boolean): void {
    this.alarm.setIn(hasSucceeded ? 0 : this.context.node.electionTimeoutMs / 10);
  }
}
