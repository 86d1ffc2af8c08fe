import type { ConsensusError, MemoryUse } from '@quorate/interface';
import { Alarm } from '@quorate/runtime/internal';
import type { GroupId, NodeContext } from '@quorate/groups/assembly';
import { addUse, noMemory, usedShare } from '@quorate/replica/internal';
import { notApplied } from '../errors.ts';
import { encodeQuery } from '../format/queries.ts';
import type { PageQuery } from '../format/queries.ts';
import { encodeReply } from '../format/replies.ts';
import type { HostedPartitions } from '../hosting/hosted-partitions.ts';
import type { Key } from '../keys.ts';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import { isOnDisk, unlessReadFails } from '../partition/records.ts';
import { Pin } from './pin.ts';

/** Names a pin at its node. */
export interface PinId {
  readonly snapshot: string;
  readonly group: GroupId;
  readonly round: number;
}

/** The body of the request `snapshot-pin`. */
export interface PinRequest extends PinId {
  readonly timeoutMs: number;
  readonly waitsForLocks: boolean;
}

/** `locked` if a transaction is about to change the partition. */
export type PinReply = Pick<Pin, 'round' | 'mark' | 'next'> | 'locked';

/** The pins of a snapshot expire if its node has not renewed them for so many election timeouts. */
export const leaseTimeouts = 30;
/** Overwriting is allowed on a full node, and makes pins grow. They are given up once they hold this share of its limit. */
const maxShareWhenFull = 1 / 16;

interface Lease {
  readonly pins: Map<GroupId, Pin>;
  endMs: number;
}

/** The pins that this node holds for the snapshots of all nodes. They do not belong to a replica, and so survive its move. */
export class PinStore {
  /** The memory of all pins, as last measured. */
  use: MemoryUse = noMemory;
  /** The number of snapshots whose pins were given up for lack of memory. */
  evictions = 0;
  private readonly node: NodeContext;
  private readonly partitions: HostedPartitions;
  private readonly leases = new Map<string, Lease>();
  private readonly alarm: Alarm;

  constructor(node: NodeContext, partitions: HostedPartitions) {
    this.node = node;
    this.partitions = partitions;
    this.alarm = new Alarm(node.host, () => this.sweep());
    node.requests.serve<PinRequest, PinReply>('snapshot-pin', (request, reply) => this.serve(request, reply));
    node.requests.serve<PinId & { readonly query: PageQuery }, boolean>('snapshot-page', (request, reply) => {
      const find = (): Pin | undefined => this.leases.get(request.snapshot)?.pins.get(request.group);
      const answer = (): void => {
        const pin = find();
        const page = pin?.round === request.round ? unlessReadFails(() => pin.readPage(request.query)) : undefined;
        reply(page !== undefined, page && encodeReply(page));
      };
      // The node's loop spreads its callbacks over time slices.
      if (find()?.isOnDisk === true) node.host.endOfTurn(answer);
      else answer();
    });
    node.requests.serve<string, boolean>('snapshot-renew', (snapshot, reply) => {
      const lease = this.leases.get(snapshot);
      if (lease !== undefined) lease.endMs = this.leaseEnd();
      reply(true);
    });
    node.requests.serve<string, boolean>('snapshot-close', (snapshot, reply) => {
      this.release(snapshot);
      reply(true);
    });
  }

  /** The number of pins. */
  get size(): number {
    return [...this.leases.values()].reduce((sum, { pins }) => sum + pins.size, 0);
  }

  stop(): void {
    this.alarm.stop();
    for (const snapshot of this.leases.keys()) this.release(snapshot);
  }

  private serve(request: PinRequest, reply: (result: PinReply | ConsensusError) => void): void {
    const deadlineMs = this.node.host.monotonicMs() + request.timeoutMs;
    const partition = this.partitions.of(request.group);
    if (partition?.hosted.replica === undefined || !(partition.hosted.staysVoter || partition.hosted.isLeader))
      return reply(notApplied('E_NOT_READY', `${this.node.options.name} has no running voter of the partition.`));
    const pinWhenLoaded = (): void => {
      const { machine, hosted } = partition;
      const tryPin = (): PinReply | false => machine.loadTop(machine.state.servedEnd, Infinity) && this.pin(request, machine);
      const isGone = isOnDisk(machine.state.records) && !this.partitions.running.has(hosted);
      const pinned = isGone ? undefined : unlessReadFails(tryPin);
      if (pinned === false) this.node.host.endOfTurn(pinWhenFree);
      else reply(pinned ?? notApplied('E_NOT_READY', `the replica of ${this.node.options.name} has stopped.`));
    };
    const pinWhenFree = (): void => {
      const key = this.writeLockIn(partition.machine);
      if (key === undefined) return pinWhenLoaded();
      if (!request.waitsForLocks) return reply('locked');
      return partition.waits.add({ ask: 'probe', key }, 0, deadlineMs, (answer) =>
        answer?.is === 'ok' || answer?.is === 'moved' ? pinWhenFree() : reply('locked'),
      );
    };
    return partition.hosted.replica.query(encodeQuery({ ask: 'status', isLocal: false }), 'linearizable', deadlineMs, (error) =>
      error === undefined ? pinWhenFree() : reply(error),
    );
  }

  private writeLockIn({ state }: PartitionMachine): Key | undefined {
    for (const [key, isWrite] of state.locks.entries()) if (isWrite) return key;
    return undefined;
  }

  private pin({ snapshot, group, round }: PinId, machine: PartitionMachine): PinReply {
    const pins = this.leases.get(snapshot)?.pins ?? new Map<GroupId, Pin>();
    let pin = pins.get(group);
    // A request that comes late or twice must not replace a pin that its snapshot has accepted.
    if (pin === undefined || pin.round < round) {
      const old = pin;
      pins.set(group, (pin = new Pin(round, machine.state, machine.activeVersion)));
      old?.close();
    }
    this.leases.set(snapshot, { pins, endMs: this.leaseEnd() });
    this.sweepLater();
    return { round: pin.round, mark: pin.mark, next: pin.next };
  }

  private release(snapshot: string): void {
    for (const pin of this.leases.get(snapshot)?.pins.values() ?? []) pin.close();
    this.leases.delete(snapshot);
  }

  /** Ends the leases that have expired, and counts the memory of the others. */
  private sweep(): void {
    const { host, memory } = this.node;
    let largest = { snapshot: '', totalBytes: 0 };
    this.use = noMemory;
    for (const [snapshot, { pins, endMs }] of this.leases) {
      if (endMs <= host.monotonicMs()) this.release(snapshot);
      else {
        const use = this.useOf(pins);
        this.use = addUse(this.use, use);
        if (use.totalBytes > largest.totalBytes) largest = { snapshot, totalBytes: use.totalBytes };
      }
    }
    memory?.setPinned(this.use);
    if (memory?.budget.status().isFull === true && usedShare(this.use, memory.budget.limit) > maxShareWhenFull) {
      const what = `a snapshot that held ${largest.totalBytes} bytes of old records here has been given up`;
      this.node.log(
        'warn',
        `E_QUOTA: this node's memory is full, so ${what}. Read snapshots faster, or give the node more memory.`,
      );
      this.evictions += 1;
      this.release(largest.snapshot);
      return this.sweep();
    }
    if (this.leases.size > 0) this.sweepLater();
  }

  private useOf(pins: Lease['pins']): MemoryUse {
    let use = noMemory;
    for (const [group, pin] of pins) {
      if (pin.source !== this.partitions.of(group)?.machine.state) pin.detach();
      use = addUse(use, pin.use);
    }
    return use;
  }

  private sweepLater(): void {
    this.alarm.setIn(this.node.electionTimeoutMs / 10);
  }

  private leaseEnd(): number {
    return this.node.host.monotonicMs() + leaseTimeouts * this.node.electionTimeoutMs;
  }
}
