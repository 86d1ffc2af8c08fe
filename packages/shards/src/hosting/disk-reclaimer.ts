import { Alarm } from '@quorate/runtime/internal';
import type { HostedReplica } from '@quorate/groups/assembly';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import type { RoutingContext } from '../routing/routing-context.ts';

/** Less than this share of `partitionBytes` is not worth a snapshot. */
const minShare = 1 / 64;
/** A snapshot waits for so many election timeouts, so that it covers a whole burst of deletions. */
const delayTimeouts = 2;
/** It may queue behind those of all other replicas of the node. */
const maxWaitTimeouts = 600;

/**
 * Frees the disk space of deleted records. A replica takes snapshots only as its log grows, so an idle one would keep them for good in its
 * last snapshot and its log. This takes one once half of the partition is deleted, and so writes no more than it frees.
 */
export class DiskReclaimer {
  private readonly context: RoutingContext;
  private readonly hosted: HostedReplica;
  private readonly machine: PartitionMachine;
  private readonly alarm: Alarm;
  private isBusy = false;

  constructor(context: RoutingContext, hosted: HostedReplica, machine: PartitionMachine) {
    this.context = context;
    this.hosted = hosted;
    this.machine = machine;
    this.alarm = new Alarm(context.node.host, () => this.run());
    this.wake();
  }

  /** Must be called after each command. */
  wake(): void {
    if (!this.isBusy && this.isDue()) this.alarm.setIn(delayTimeouts * this.context.node.electionTimeoutMs);
  }

  stop(): void {
    this.alarm.stop();
  }

  private isDue(): boolean {
    const { deletedBytes, state } = this.machine;
    return deletedBytes > state.bytes && deletedBytes >= minShare * this.context.options.partitionBytes;
  }

  private run(): void {
    const { machine } = this;
    const { host, electionTimeoutMs } = this.context.node;
    const { deletedBytes } = machine;
    if (!this.isDue()) return;
    this.isBusy = true;
    this.hosted.replica?.hooks.snapshot(host.monotonicMs() + maxWaitTimeouts * electionTimeoutMs, (error) => {
      this.isBusy = false;
      // The replica logs why a snapshot has failed, and the next command leads to another attempt.
      if (error !== undefined) return;
      machine.deletedBytes = Math.max(0, machine.deletedBytes - deletedBytes);
      this.wake();
    });
  }
}
