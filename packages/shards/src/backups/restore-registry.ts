import { Alarm } from '@quorate/runtime/internal';
import { propose } from '@quorate/groups/internal';
import type { NodeContext } from '@quorate/groups/assembly';

/** The directory's leader abandons a restore whose node it has not reached for so many election timeouts. */
const lostAfterTimeouts = 10;

/**
 * Knows the restores that run on this node, and abandons the hidden spaces of any that can no longer end. Abandoning is always safe: it only
 * makes a restore fail.
 */
export class RestoreRegistry {
  private readonly node: NodeContext;
  private readonly alarm: Alarm;
  private readonly running = new Set<string>();
  /** For the restores of other nodes, the number of checks in a row at which their node was down. */
  private misses = new Map<string, number>();
  private count = 0;

  constructor(node: NodeContext) {
    this.node = node;
    this.alarm = new Alarm(node.host, () => this.check());
    node.directory.watch(() => this.wake());
    node.beforeStop((_deadlineMs, done) => {
      this.alarm.stop();
      done();
    });
    this.wake();
  }

  /** Returns the id of a new restore. */
  begin(): string {
    const id = `${this.node.self}.${this.node.incarnation}.${++this.count}`;
    this.running.add(id);
    return id;
  }

  end(id: string): void {
    this.running.delete(id);
  }

  private wake(): void {
    if (this.node.directory.hiddenSpaces.size > 0) this.alarm.setIn(this.node.electionTimeoutMs);
  }

  private check(): void {
    const { directory, directoryReplica, network, host, self, electionTimeoutMs } = this.node;
    const owners = new Map([...directory.hiddenSpaces.values()].map(({ restore }) => [restore.id, restore.node]));
    const isLeader = directoryReplica.status().role?.role === 'leader';
    const before = this.misses;
    this.misses = new Map();
    for (const [id, owner] of owners) {
      if (owner !== self && isLeader && !network.isUp(owner)) this.misses.set(id, (before.get(id) ?? 0) + 1);
      const isOrphan = owner === self ? !this.running.has(id) : (this.misses.get(id) ?? 0) >= lostAfterTimeouts;
      // After a failure the spaces are still there at the next check.
      if (isOrphan) propose(directoryReplica, { do: 'abandonSpaces', id }, host.monotonicMs() + electionTimeoutMs, () => {});
    }
    this.wake();
  }
}
