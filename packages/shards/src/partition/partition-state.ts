import { at, invariant } from '@quorate/interface';
import type { GroupId, NodeId } from '@quorate/groups/assembly';
import { nameOf } from '../format/fields.ts';
import type { Handover, StepResult, StoredRecord, TransactionId } from '../format/fields.ts';
import type { Blocked, Obstacle } from '../format/replies.ts';
import { covers, endOfKeys } from '../keys.ts';
import type { Key } from '../keys.ts';
import { recordOverheadBytes } from '../limits.ts';
import { RecordSum } from './record-sum.ts';
import { scan } from './records.ts';
import type { Records } from './records.ts';
import { Reservations } from './reservations.ts';
import { sortedMap } from './sorted-map.ts';
import type { SortedMap } from './sorted-map.ts';

/** What a step does to its key when it commits: it stores a record, deletes it (null) or leaves it as it is (undefined). */
export interface Write {
  readonly key: Key;
  readonly record: Uint8Array | null | undefined;
}

/** A transaction that a partition remembers. The value is immutable, so that snapshots can share it. */
export interface HeldTransaction {
  readonly id: TransactionId;
  readonly participants: readonly GroupId[];
  /** Kept for a router that has missed the reply to its prepare. */
  readonly results: readonly StepResult[];
  /** One for each locked key while the transaction is prepared. Undefined once it is committed. */
  readonly writes: readonly Write[] | undefined;
}

/** What a caller wants to do with a key. A `local` read ignores locks and closed slices, and `lock` is for a prepare. */
export type Access = 'local' | 'read' | 'write' | 'lock';

/** Returns what a record adds to the size of its partition. */
export function sizeOf(key: Key, bytes: Uint8Array | null | undefined): number {
  return bytes ? key.length + bytes.length + recordOverheadBytes : 0;
}

/**
 * The replicated state of a partition, which alone says what keys it owns.
 *
 * It owns the keys from `start` up to `end`. A new partition owns none. Adopting slices lowers `start`, and releasing them lowers `end`;
 * neither ever rises. So a partition never owns a key again, and a bound identifies a slice. One that has been merged into the next
 * has released all its keys, so its bounds are equal.
 */
export class PartitionState {
  start: Key = endOfKeys;
  end: Key = endOfKeys;
  isShut = false;
  /** The top of the range, while it is being handed over. Its `end` is that of the partition. */
  closing: Handover | undefined;
  /** Where the keys from `end` on have gone, highest first. */
  handedOver: readonly Handover[] = [];
  /** The ordinal of the last command. */
  ordinal = 0;
  /** The highest version that a record of this range has had, here or in an earlier owner. A deletion takes a version too. */
  lastVersion = 0;
  lastDeletion = 0;
  /** The highest generation that the record function has demanded, here or in an earlier owner of these keys. */
  generation = 0;
  /** The sum of `sizeOf` over the records. */
  bytes = 0;
  /** The part of `bytes` that is keys, which are on the heap. */
  keyBytes = 0;
  readonly records: Records;
  readonly sum: RecordSum = new RecordSum();
  readonly transactions: Map<string, HeldTransaction> = new Map();
  /** Derived from the prepared transactions. The value is true if the transaction changes the record. */
  readonly locks: SortedMap<boolean> = sortedMap();
  readonly reservations: Reservations = new Reservations();
  /** The newest transaction of each router that may no longer be prepared here, like all before it. */
  readonly fences: Map<NodeId, TransactionId> = new Map();
  /** The newest commit of each router that was forgotten without the router's knowledge. */
  readonly forgotten: Map<NodeId, TransactionId> = new Map();
  /** Told of each record that is replaced or removed, because a pin may still hold it. They are no part of the replicated state. */
  readonly discardListeners: Set<(key: Key, record: StoredRecord) => void> = new Set();

  constructor(records: Records = sortedMap()) {
    this.records = records;
  }

  /** True once the partition has adopted its first slice. */
  get isOpen(): boolean {
    return this.start !== endOfKeys;
  }

  /**
   * The lowest key of the closing slice once no lock is left in it, and otherwise `end`. From then on the slice cannot change, and its new
   * owner may be serving it already.
   */
  get servedEnd(): Key {
    const { closing, locks } = this;
    return closing !== undefined && (locks.size === 0 || (locks.maxKey() as Key) < closing.start) ? closing.start : this.end;
  }

  /** The size of the keys and values. */
  get storedBytes(): number {
    return this.bytes - this.records.size * recordOverheadBytes;
  }

  /** Returns why the partition does not own a key, or with `isBelow` the keys just below it. */
  notOwned(key: Key, isBelow: boolean): Obstacle | undefined {
    if (this.isShut) return { is: 'shut' };
    if (covers(this, key, isBelow)) return undefined;
    const handover = this.handedOver.find((range) => covers(range, key, isBelow));
    // Any other key is on its way here, and this replica has not applied its slice yet.
    return handover === undefined ? this.blocked(key) : { is: 'moved', ...handover };
  }

  /** Returns why a key cannot be used now. A read passes the lock of a transaction that leaves the record as it is. */
  obstacle(key: Key, access: Access): Obstacle | undefined {
    const elsewhere = this.notOwned(key, false);
    if (elsewhere !== undefined || access === 'local') return elsewhere;
    const lock = this.locks.get(key);
    const isLocked = access === 'read' ? lock === true : lock !== undefined;
    const isClosed = key >= (access === 'lock' ? (this.closing?.start ?? this.end) : this.servedEnd);
    return isLocked || isClosed ? this.blocked(key) : undefined;
  }

  /**
   * Returns why a command cannot use its keys now. Only one that locks them must wait for reservations, because any other keeps nobody waiting.
   * A key that has moved is named before one that is blocked, because waiting would not help then.
   */
  commandObstacle(keys: readonly Key[], isLocking: boolean, claim: TransactionId | undefined): Obstacle | undefined {
    let blocked: Obstacle | undefined;
    for (const key of keys) {
      const obstacle = this.obstacle(key, isLocking ? 'lock' : 'write');
      if (obstacle !== undefined && obstacle.is !== 'blocked') return obstacle;
      blocked ??= obstacle ?? (isLocking && this.reservations.isTaken(key, claim) ? this.blocked(key) : undefined);
    }
    return blocked;
  }

  blocked(key: Key): Blocked {
    return { is: 'blocked', key, ordinal: this.ordinal };
  }

  put(key: Key, record: StoredRecord): void {
    this.replace(key, this.records.get(key), record);
  }

  private replace(key: Key, old: StoredRecord | undefined, record: StoredRecord): void {
    invariant(record.version <= this.lastVersion, 'the next version must be above that of every record');
    this.discard(key, old);
    this.bytes += sizeOf(key, record.bytes);
    this.sum.add(key, record);
    if (this.records.set(key, record)) this.keyBytes += key.length;
  }

  /** Remembers a transaction, and locks its keys if it is prepared. */
  hold(held: HeldTransaction): void {
    this.transactions.set(nameOf(held.id), held);
    for (const { key, record } of held.writes ?? []) {
      invariant(covers(this, key, false), 'a partition must lock only keys that it owns');
      const wasFree = this.locks.set(key, record !== undefined);
      invariant(wasFree, 'a key must be locked by one transaction at a time');
    }
  }

  /** Applies the writes of a transaction, which all get one version. `found` spares looking up their current records again. */
  write(writes: readonly Write[], found?: readonly (StoredRecord | undefined)[]): void {
    const version = this.lastVersion + 1;
    for (let i = 0; i < writes.length; i++) {
      const { key, record } = writes[i] as Write;
      if (record === undefined) continue;
      invariant(covers(this, key, false), 'a partition must write only keys that it owns');
      invariant(!this.locks.has(key), 'a locked key must not be written');
      this.lastVersion = version;
      const old = found?.length === writes.length ? found[i] : this.records.get(key);
      if (record === null) {
        this.discard(key, old);
        if (this.records.delete(key)) this.keyBytes -= key.length;
        this.lastDeletion = version;
      } else this.replace(key, old, { version, bytes: record });
    }
  }

  /** Gives up the keys from `start` on, which the closing slice's new owner has adopted. */
  release({ to, start: lowest }: Handover, start: Key): void {
    const { records, handedOver, end } = this;
    invariant(this.servedEnd <= start && start < end, 'only closed keys without locks must be released');
    for (const [key, record] of Array.from(scan(records, { start, end }, false))) {
      if (record === null || key >= end) continue;
      this.discard(key, record);
      this.keyBytes -= key.length;
      records.delete(key);
    }
    const isContinued = handedOver.at(-1)?.to === to;
    const range = { start, end: isContinued ? at(handedOver, handedOver.length - 1).end : end, to };
    this.handedOver = [...(isContinued ? handedOver.slice(0, -1) : handedOver), range];
    this.end = start;
    this.closing = start === lowest ? undefined : { start: lowest, end: start, to };
  }

  private discard(key: Key, record: StoredRecord | undefined): void {
    if (record === undefined) return;
    this.bytes -= sizeOf(key, record.bytes);
    this.sum.remove(key, record);
    if (this.discardListeners.size > 0) for (const listener of this.discardListeners) listener(key, record);
  }
}
