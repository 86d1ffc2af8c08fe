import { nameOf } from '../format/fields.ts';
import type { TransactionId } from '../format/fields.ts';
import type { Key } from '../keys.ts';

/** The place in the queue of a call that has been blocked. The value is immutable, so that snapshots can share it. */
export interface Reservation {
  readonly id: TransactionId;
  readonly keys: readonly Key[];
  /** True if the call will lock the keys, and so must let earlier reservations go first. */
  readonly isLocking: boolean;
  /** The ordinal of its last command. A leader withdraws a reservation that is no longer renewed. */
  readonly renewed: number;
}

/**
 * The calls that wait for keys of a partition, first come first served. Without them, a caller whose next prepare follows its commit at once
 * would starve all others, and a call with many keys would never find them all free. They affect only the order of calls, never their safety.
 */
export class Reservations {
  /** In the order of their arrival. */
  readonly all: Map<string, Reservation> = new Map();
  private readonly queues = new Map<Key, Set<string>>();

  /** Adds a reservation, or renews it in its place. The keys of one id never change. */
  add(reservation: Reservation): void {
    const name = nameOf(reservation.id);
    this.all.set(name, reservation);
    for (const key of reservation.keys) this.queues.set(key, (this.queues.get(key) ?? new Set<string>()).add(name));
  }

  /** Removes a reservation if there is one, and returns its keys. */
  remove(id: TransactionId): readonly Key[] {
    const name = nameOf(id);
    const keys = this.all.get(name)?.keys ?? [];
    this.all.delete(name);
    for (const key of keys) {
      const queue = this.queues.get(key);
      if (queue?.delete(name) === true && queue.size === 0) this.queues.delete(key);
    }
    return keys;
  }

  /** True if another call is next in line for the key. */
  isTaken(key: Key, claim: TransactionId | undefined): boolean {
    const queue = this.queues.get(key);
    return queue !== undefined && (claim === undefined || queue.values().next().value !== nameOf(claim));
  }
}
