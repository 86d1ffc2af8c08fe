import type { Host } from '@quorate/interface';
import type { Query } from '../format/queries.ts';
import type { Reply } from '../format/replies.ts';
import type { Key } from '../keys.ts';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import { readTimer, unlessReadFails } from '../partition/records.ts';

interface Waiter {
  readonly query: Query;
  readonly ordinal: number;
  /** Without a reply, `isStalled` says whether its key has not been released once during the wait. */
  readonly respond: (reply: Reply | undefined, isStalled: boolean) => void;
  readonly timer: { cancel(): void };
  queue: Set<Waiter>;
  /** The key of `queue`, unless the waiter is early. */
  key: Key | undefined;
  /** How often it has been evaluated. */
  tries: number;
}

/** A read of several keys may never find them all free. After so many tries, its caller should queue for them instead. */
const maxReadTries = 4;
/** Once reading from the disk has taken this long after a command, the other waiters are sent away to ask again. */
const maxReadMs = 20;

/**
 * The queries that wait at one replica for a key that is locked, reserved or changes hands. Each is answered within the command that frees its
 * key, so a read cannot starve behind the next lock.
 */
export class KeyWaits {
  private readonly host: Host;
  private readonly machine: PartitionMachine;
  private readonly queues = new Map<Key, Set<Waiter>>();
  /** Those that were blocked in a state that this replica has not reached yet. */
  private readonly early = new Set<Waiter>();

  constructor(host: Host, machine: PartitionMachine) {
    this.host = host;
    this.machine = machine;
  }

  /** Calls `respond` once, at the deadline at the latest. */
  add(query: Query, ordinal: number, deadlineMs: number, respond: Waiter['respond']): void {
    const timer = this.host.at(deadlineMs, () => this.end(waiter, undefined, waiter.tries === 1));
    const waiter: Waiter = { query, ordinal, respond, timer, queue: this.early, key: undefined, tries: 0 };
    this.early.add(waiter);
    if (this.machine.state.ordinal >= ordinal) this.evaluate(waiter);
  }

  /** Must be called after each command, with the keys that it has freed, or with undefined if the partition's range may have changed. */
  onChange(freed: readonly Key[] | undefined): void {
    const { queues, early, machine } = this;
    if (queues.size + early.size === 0) return;
    const isOver = readTimer(machine.state.records, maxReadMs);
    for (const waiter of (freed ?? [...queues.keys()]).flatMap((key) => [...(queues.get(key) ?? [])]))
      this.evaluate(waiter, isOver);
    for (const waiter of early) if (machine.state.ordinal >= waiter.ordinal) this.evaluate(waiter, isOver);
  }

  /** Sends all waiters away. */
  stop(): void {
    for (const queue of [this.early, ...this.queues.values()]) for (const waiter of queue) this.end(waiter, undefined, false);
  }

  private evaluate(waiter: Waiter, isOver?: () => boolean): void {
    const { query } = waiter;
    const isLate = query.ask !== 'probe' && isOver?.() === true;
    const reply = isLate ? undefined : unlessReadFails(() => this.machine.answerSoon(query));
    waiter.tries += 1;
    if (reply?.is !== 'blocked' || (query.ask === 'get' && waiter.tries >= maxReadTries)) return this.end(waiter, reply, false);
    if (reply.key === waiter.key) return;
    this.dequeue(waiter);
    waiter.key = reply.key;
    waiter.queue = (this.queues.get(reply.key) ?? new Set()).add(waiter);
    this.queues.set(reply.key, waiter.queue);
  }

  private dequeue(waiter: Waiter): void {
    waiter.queue.delete(waiter);
    if (waiter.key !== undefined && waiter.queue.size === 0) this.queues.delete(waiter.key);
  }

  private end(waiter: Waiter, reply: Reply | undefined, isStalled: boolean): void {
    waiter.timer.cancel();
    this.dequeue(waiter);
    waiter.respond(reply, isStalled);
  }
}
