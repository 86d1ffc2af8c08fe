import type { StoredLease } from '@quorate/codec-protobuf/etcd';
import type { Stamp } from '@quorate/interface';
import type { KeyId } from '../mvcc/row-layout.ts';

/** Observes renewals and removals on the leader, which expires leases by its own clock. */
export interface LeaseClock {
  renewed(lease: StoredLease): void;
  ended(id: bigint): void;
}

/** A lease with fewer keys than this is simply checked in full by `everyKey`, without a list of attached keys. */
const manyKeys = 64;
const noKeys: ReadonlySet<KeyId> = new Set();

/** The current leases and the keys attached to each. */
export class LeaseTable {
  /** The cluster time at which a new leader last reset all leases to their full TTL. */
  extendedMs = 0;
  clock: LeaseClock | undefined;
  private readonly leases = new Map<bigint, StoredLease>();
  private readonly keys = new Map<bigint, Set<KeyId>>();
  private readonly arrivals = new WeakMap<Set<KeyId>, KeyId[]>();
  /** The ordinal of the newest renewal: so far, and as of the last `freeze`. */
  private newestRenewal = 0;
  private frozenRenewal = 0;

  get size(): number {
    return this.leases.size;
  }

  get(id: bigint): StoredLease | undefined {
    return this.leases.get(id);
  }

  all(): IterableIterator<StoredLease> {
    return this.leases.values();
  }

  /** Returns all leases for a snapshot. Later renewals do not modify the returned objects. */
  freeze(): StoredLease[] {
    this.frozenRenewal = this.newestRenewal;
    return [...this.leases.values()];
  }

  /** True if a put may use this lease id: the lease exists, or the id is 0 for no lease. */
  allows(id: bigint): boolean {
    return id === 0n || this.leases.has(id);
  }

  /** Adds or replaces a lease. The table takes ownership of the object. */
  set(lease: StoredLease): void {
    this.leases.set(lease.id, lease);
    this.noteRenewal(lease);
  }

  /**
   * Renews a lease. It updates the object in place unless a snapshot may hold it, because a new object per renewal would survive
   * several garbage collections.
   */
  renew(lease: StoredLease, { ordinal, clusterMs }: Stamp): void {
    if (lease.renewal <= this.frozenRenewal)
      return this.set({ id: lease.id, ttlSeconds: lease.ttlSeconds, renewal: ordinal, renewedMs: clusterMs });
    const row: { renewal: number; renewedMs: number } = lease;
    row.renewal = ordinal;
    row.renewedMs = clusterMs;
    return this.noteRenewal(lease);
  }

  remove(id: bigint): void {
    this.leases.delete(id);
    this.keys.delete(id);
    this.clock?.ended(id);
  }

  /** The keys of a lease, in an order that differs between members. */
  keysOf(id: bigint): ReadonlySet<KeyId> {
    return this.keys.get(id) ?? noKeys;
  }

  /** True if the keys of all leases pass `test`. */
  everyLeasedKey(test: (key: KeyId) => boolean): boolean {
    for (const keys of this.keys.values()) for (const key of keys) if (!test(key)) return false;
    return true;
  }

  /** Moves a key from one lease to another. */
  move(key: KeyId, from: bigint, to: bigint): void {
    if (from === to) return;
    this.keys.get(from)?.delete(key);
    if (to === 0n) return;
    const keys = this.keys.get(to) ?? new Set<KeyId>();
    this.keys.set(to, keys.add(key));
    const arrivals = this.arrivals.get(keys);
    if (arrivals !== undefined && arrivals.push(key) > 2 * keys.size) this.arrivals.delete(keys);
  }

  /**
   * True if all keys of a lease pass `test`. For large leases, `passed` caches how many keys have already passed this test, so
   * that attaching n keys does not cost n² tests.
   */
  everyKey(id: bigint, test: (key: KeyId) => boolean, passed: WeakMap<object, number>): boolean {
    const keys = this.keys.get(id);
    if (keys === undefined || keys.size < manyKeys) return [...(keys ?? [])].every(test);
    const arrivals = this.arrivals.get(keys) ?? [...keys];
    this.arrivals.set(keys, arrivals);
    const from = passed.get(arrivals) ?? 0;
    if (!(from === 0 ? [...keys] : arrivals.slice(from).filter((key) => keys.has(key))).every(test)) return false;
    passed.set(arrivals, arrivals.length);
    return true;
  }

  private noteRenewal(lease: StoredLease): void {
    this.newestRenewal = Math.max(this.newestRenewal, lease.renewal);
    this.clock?.renewed(lease);
  }
}
