import type { MemoryUse } from '@quorate/interface';
import { commandIdLimits, type HeldIds } from '../apply/command-id-table.ts';

/** What an id counts: its record, its part of the index, and the unused ends of the segments. */
export const bytesPerId = 64;
/** The share on a platform that does not tell its memory. */
const defaultBytes = 256 * 2 ** 20;
/** A node may have thousands of replicas, so the pause between two counts grows with their number. */
const pauseMs = { base: 1, perUser: 0.025 } as const;

/** A replica that may hold ids. */
interface IdUser {
  /** Returns what has not expired by the replica's clock, including the ids in flight. Undefined if there is nothing. */
  readonly countIds: ((now: number) => HeldIds | undefined) | undefined;
}

/** Returns the memory that ids may use beside states with this limit. They lie outside the heap, whose size is only the measure. */
export function idLimitBytes(limit: MemoryUse | undefined): number {
  return limit === undefined ? defaultBytes : Math.floor(Math.min(limit.heapBytes / 2, limit.totalBytes / 4));
}

/** The memory of the command ids of a member, or of all groups of a node. The limit of the states does not include it. */
export class IdShare {
  readonly users: Set<IdUser> = new Set();
  private idBytes = 0;
  private replyBytes = 0;
  private dueMs = 0;

  /** Each table bounds its replies. The many tables of a node must not multiply that bound, so what exceeds it counts as ids. */
  usedBytes(now: number): number {
    if (now >= this.dueMs) this.count(now);
    return this.idBytes + Math.max(this.replyBytes - commandIdLimits.replyBytes, 0);
  }

  /** Returns the memory of ids and replies together. */
  allocatedBytes(now: number): number {
    return this.usedBytes(now) + Math.min(this.replyBytes, commandIdLimits.replyBytes);
  }

  isFull(limit: MemoryUse | undefined, now: number): boolean {
    return this.usedBytes(now) + bytesPerId > idLimitBytes(limit);
  }

  /** Notes that a leader here has admitted an id. */
  add(): void {
    this.idBytes += bytesPerId;
  }

  private count(now: number): void {
    [this.idBytes, this.replyBytes, this.dueMs] = [0, 0, now + pauseMs.base + pauseMs.perUser * this.users.size];
    for (const user of this.users) {
      const held = user.countIds?.(now);
      this.idBytes += (held?.ids ?? 0) * bytesPerId;
      this.replyBytes += held?.replyBytes ?? 0;
    }
  }
}
