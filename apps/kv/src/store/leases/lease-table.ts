import type { StoredLease } from '@quorate/codec-protobuf/etcd';
import type { KeyHistory } from '../key-history.ts';
import type { Version } from '../version.ts';

/** Follows the leases for a leader, which ends them by its clock. */
export interface LeaseClock {
  renewed(lease: StoredLease): void;
  ended(id: bigint): void;
}

/** The leases that are alive, and the keys that end with each. */
export class LeaseTable {
  /** The cluster time at which a new leader last gave all leases their full time. */
  extendedMs = 0;
  clock: LeaseClock | undefined;
  private readonly leases = new Map<bigint, StoredLease>();
  private readonly keys = new Map<bigint, Set<KeyHistory>>();

  get size(): number {
    return this.leases.size;
  }

  get(id: bigint): StoredLease | undefined {
    return this.leases.get(id);
  }

  all(): IterableIterator<StoredLease> {
    return this.leases.values();
  }

  /** True where a put may name this lease; 0 stands for none. */
  allows(id: bigint): boolean {
    return id === 0n || this.leases.has(id);
  }

  /** Grants or renews a lease. */
  set(lease: StoredLease): void {
    this.leases.set(lease.id, lease);
    this.clock?.renewed(lease);
  }

  remove(id: bigint): void {
    this.leases.delete(id);
    this.keys.delete(id);
    this.clock?.ended(id);
  }

  /** The present versions of a lease's keys, in an order that differs between members. */
  versionsOf(id: bigint): Version[] {
    return Array.from(this.keys.get(id) ?? [], (history) => history.at(history.length - 1));
  }

  /** Moves a key from one lease to another. */
  move(history: KeyHistory, from: bigint, to: bigint): void {
    if (from === to) return;
    this.keys.get(from)?.delete(history);
    if (to !== 0n) this.keys.set(to, (this.keys.get(to) ?? new Set<KeyHistory>()).add(history));
  }
}
