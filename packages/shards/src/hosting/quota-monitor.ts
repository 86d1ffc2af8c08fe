import { Alarm } from '@quorate/runtime/internal';
import { propose } from '@quorate/groups/internal';
import type { RoutingContext } from '../routing/routing-context.ts';

/** A full node has room again at this share of its quota, so that it does not change back and forth with each write. */
const resumeShare = 0.95;

/** Tells the directory whether this node's partitions exceed its quota, or its replicas its memory. Routers and the placer act on that. */
export class QuotaMonitor {
  private readonly context: RoutingContext;
  private readonly bytes: () => number;
  private readonly alarm: Alarm;
  /** True while a check is scheduled or a report is in flight. */
  private isBusy = false;

  constructor(context: RoutingContext, bytes: () => number) {
    this.context = context;
    this.bytes = bytes;
    this.alarm = new Alarm(context.node.host, () => this.check());
    if (context.node.memory !== undefined) context.node.memory.onStep = () => this.wake();
    this.wake();
  }

  wake(): void {
    if (this.isBusy) return;
    this.isBusy = true;
    this.alarm.setIn(this.context.node.electionTimeoutMs / 10);
  }

  stop(): void {
    this.alarm.stop();
  }

  private lacksDisk(): boolean {
    const { replicas, directoryReplica } = this.context.node;
    const running = [...replicas.all()].filter(({ state }) => state === 'running').map(({ replica }) => replica);
    return [directoryReplica, ...running].some((replica) => {
      const disk = replica?.hooks.disk;
      disk?.update();
      return disk?.isFull === true;
    });
  }

  private check(): void {
    const { node, options } = this.context;
    const record = node.directory.nodes.get(node.self);
    const bytes = this.bytes();
    const share = record?.isFull === true ? resumeShare : 1;
    const memory = node.memory?.budget.status();
    const lacksMemory = memory !== undefined && memory.usedBytes >= share * memory.limitBytes;
    const lacksDisk = this.lacksDisk();
    const isFull = lacksDisk || lacksMemory || bytes > share * options.quotaBytes;
    this.isBusy = false;
    // No event reports that space was freed.
    if (lacksDisk && record?.isFull === true) return this.wake();
    if (record === undefined || isFull === (record.isFull ?? false)) return;
    // The replicas of a node that is starting do not count yet.
    if (!isFull && (!node.replicas.isOpen || [...node.replicas.all()].some(({ isComing }) => isComing))) return this.wake();
    this.isBusy = true;
    const deadlineMs = node.host.monotonicMs() + 4 * node.electionTimeoutMs;
    propose(node.directoryReplica, { do: 'fill', node: node.self, isFull }, deadlineMs, (error) => {
      const sizes = lacksMemory
        ? `${memory.usedBytes} bytes of state, and memory for ${memory.limitBytes}`
        : `${bytes} bytes of records, and a quota of ${options.quotaBytes}`;
      if (error === undefined && lacksDisk)
        node.log(
          'error',
          `E_QUOTA: the disk of ${node.options.name} is nearly full. Its partitions refuse to grow. Delete records, or free some space.`,
        );
      else if (error === undefined && isFull)
        node.log(
          'error',
          `E_QUOTA: the node ${node.options.name} has ${sizes}. Its partitions refuse to grow. Delete records, add nodes, or ${lacksMemory ? 'give it more heap and memory' : 'raise quotaBytes'}.`,
        );
      else if (error === undefined) node.log('info', `this node has room again, with ${bytes} bytes of records.`);
      this.isBusy = false;
      this.wake();
    });
  }
}
