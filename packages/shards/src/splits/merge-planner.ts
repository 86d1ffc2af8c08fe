import { Alarm } from '@quorate/runtime/internal';
import { isResizing, neighborsOf, propose } from '@quorate/groups/internal';
import type { HostedReplica, PartitionRecord } from '@quorate/groups/assembly';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { hasRoomFor } from './has-room-for.ts';

/** What a replica tells a neighbour's leader in reply to `partition-usage`. */
export interface Usage {
  readonly bytes: number;
  readonly kindVersion: number;
  /** How long its recent load still forbids a merge. */
  readonly busyForMs: number;
}

/** Two partitions are merged if they fill at most this share of one, so the result must double before it is split. */
const sizeShare = 0.5;
/** A partition counts as busy from this share of `splitCommandsPerSecond`. Two that are not stay far below the load of a split. */
const loadShare = 1 / 8;

// The following times are in election timeouts.
const busyTimeouts = 60;
/** A new replica has not measured its load yet. It may be the half of a partition that was split for its load. */
const unmeasuredTimeouts = 6;
const retryTimeouts = 10;

/**
 * Lets a partition's leader begin a merge with either neighbour. It looks only after its own partition has shrunk or changed, as the
 * neighbours' leaders do for theirs, so an idle space causes no messages. `RangeKeeper` carries the merge out.
 */
export class MergePlanner {
  private readonly context: RoutingContext;
  private readonly hosted: HostedReplica;
  private readonly machine: PartitionMachine;
  private readonly alarm: Alarm;
  private busyUntilMs: number;
  private lastBytes = 0;

  constructor(context: RoutingContext, hosted: HostedReplica, machine: PartitionMachine) {
    const { host, electionTimeoutMs } = context.node;
    this.context = context;
    this.hosted = hosted;
    this.machine = machine;
    this.alarm = new Alarm(host, () => this.check());
    this.busyUntilMs = host.monotonicMs() + unmeasuredTimeouts * electionTimeoutMs;
  }

  /** Must be called when the directory or the replica's role has changed. */
  wake(timeouts = 1): void {
    const { node, options } = this.context;
    if (this.hosted.isLeader && this.machine.state.bytes <= sizeShare * options.partitionBytes)
      this.alarm.setIn(timeouts * node.electionTimeoutMs);
  }

  /** Must be called after each command. */
  onCommand(): void {
    const { bytes } = this.machine.state;
    if (bytes < this.lastBytes) this.wake();
    this.lastBytes = bytes;
  }

  /** Takes note of the partition's commands per second in the last period. */
  onLoad(rate: number): void {
    const { node, options } = this.context;
    if (rate >= loadShare * options.splitCommandsPerSecond)
      this.busyUntilMs = node.host.monotonicMs() + busyTimeouts * node.electionTimeoutMs;
  }

  /** Returns undefined if this replica may be far behind, or its partition may lack a quorum. */
  usage(): Usage | undefined {
    const { directory, host } = this.context.node;
    const { state, activeVersion } = this.machine;
    const start = directory.groups.get(this.hosted.description.group)?.partition?.start;
    if (!this.hosted.staysVoter || this.hosted.leaderNode === undefined || state.start !== start) return undefined;
    return { bytes: state.bytes, kindVersion: activeVersion, busyForMs: Math.max(0, this.busyUntilMs - host.monotonicMs()) };
  }

  stop(): void {
    this.alarm.stop();
  }

  private check(): void {
    const { directory } = this.context.node;
    const own = directory.groups.get(this.hosted.description.group) as PartitionRecord | undefined;
    if (!this.hosted.isLeader || own === undefined || own.partition.isMerged === true || directory.versionInForce < 2) return;
    // A space that a restore is still filling is not among `spaces`.
    const space = directory.spaces.get(own.partition.space);
    if (space === undefined || space.isDropping === true) return;
    const partitions = directory.partitionsOf(space.id);
    const { previous, next } = neighborsOf(partitions, own);
    for (const other of [next, previous]) {
      if (other === undefined) continue;
      if (isResizing(partitions, own) || isResizing(partitions, other)) this.wake(retryTimeouts);
      else this.ask(other, (usage) => (other === next ? this.consider(own, other, usage) : this.consider(other, own, usage)));
    }
  }

  private ask(other: PartitionRecord, done: (usage: Usage) => void): void {
    const { router, requests, host, electionTimeoutMs } = this.context.node;
    const node = router.nodeFor(other);
    if (node === undefined) return this.wake(retryTimeouts);
    return requests.ask<Usage>(node, 'partition-usage', other.id, host.monotonicMs() + electionTimeoutMs, (_error, usage) =>
      usage === undefined ? this.wake(retryTimeouts) : done(usage),
    );
  }

  /** A merge is never cancelled and keeps both partitions from splitting, so it begins only if nothing would hold it up. */
  private consider(source: PartitionRecord, target: PartitionRecord, other: Usage): void {
    const { node, options } = this.context;
    const own = this.usage();
    if (own === undefined) return this.wake(retryTimeouts);
    if (own.bytes + other.bytes > sizeShare * options.partitionBytes) return;
    const busyForMs = Math.max(own.busyForMs, other.busyForMs);
    if (busyForMs > 0) return this.wake(Math.max(1, busyForMs / node.electionTimeoutMs));
    if (own.kindVersion !== other.kindVersion || !hasRoomFor(node, source.id, target.id)) return this.wake(retryTimeouts);
    const command = { do: 'merge', space: source.partition.space, group: source.id, into: target.id } as const;
    return propose(node.directoryReplica, command, node.host.monotonicMs() + 4 * node.electionTimeoutMs, (error) => {
      if (error !== undefined) this.wake(retryTimeouts);
    });
  }
}
