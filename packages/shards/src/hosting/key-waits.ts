import type { Host } from '@quorate/interface';
import type { Query } from '../format/queries.ts';
import type { Reply } from '../format/replies.ts';
import type { Key } from '../keys.ts';
import type { PartitionMachine } from '../partition/partition-machine.ts';

interface Waiter {
  readonly query: Query;
  readonly ordinal: number;
  readonly respond: (reply: Reply | undefined) => void;
  readonly timer: { cancel(): void };
  queue: Set<Waiter>;
  /** The key of `queue`, unless the waiter is early. */
  key: Key | undefined;
}

/**
 * The queries that wait at one replica for a key that is locked or changes hands. Each is answered within the command that frees its key, so
 * a read cannot starve behind the next lock. Those who want to lock the key are woken one at a time, because only one of them can.
 */
export class KeyWaits {
  private readonly host: Host;
  private readonly machine: PartitionMachine;
  /** How long a woken caller has to take the lock before the next is woken. */
  private readonly turnMs: number;
  private readonly queues = new Map<Key, Set<Waiter>>();
  /** Those that were blocked in a state that this replica has not reached yet. */
  private readonly early = new Set<Waiter>();

  constructor(host: Host, machine: PartitionMachine, turnMs: number) {
    this.host = host;
    this.machine = machine;
    this.turnMs = turnMs;
  }

  /** Calls `respond` once: with the reply, or with undefined at the deadline. */
  add(query: Query, ordinal: number, deadlineMs: number, respond: Waiter['respond']): void {
    const timer = this.host.at(deadlineMs, () => this.end(waiter, undefined));
    const waiter: Waiter = { query, ordinal, respond, timer, queue: this.early, key: undefined };
    this.early.add(waiter);
    if (this.machine.state.ordinal >= ordinal) this.arrive(waiter);
  }

  /** Must be called after each command, with the keys that it has unlocked, or with undefined if the partition's range may have changed. */
  onChange(unlocked: readonly { readonly key: Key }[] | undefined): void {
    if (this.queues.size > 0) for (const key of unlocked?.map((write) => write.key) ?? [...this.queues.keys()]) this.serve(key);
    if (this.early.size > 0)
      for (const waiter of this.early) if (this.machine.state.ordinal >= waiter.ordinal) this.arrive(waiter);
  }

  /** Sends all waiters away. */
  stop(): void {
    for (const queue of [this.early, ...this.queues.values()]) for (const waiter of queue) this.end(waiter, undefined);
  }

  private arrive(waiter: Waiter): void {
    const { query } = waiter;
    if (isLocking(query) && this.queues.has(query.key)) this.enqueue(waiter, query.key);
    else this.evaluate(waiter);
  }

  private serve(key: Key): void {
    let isPromised = false;
    for (const waiter of this.queues.get(key) ?? [])
      if (!isLocking(waiter.query)) this.evaluate(waiter);
      else if (!isPromised) {
        const { is } = this.evaluate(waiter);
        isPromised = is === 'ok' || is === 'blocked';
        if (is === 'ok' && this.queues.has(key)) this.host.at(this.host.monotonicMs() + this.turnMs, () => this.serve(key));
      }
  }

  private evaluate(waiter: Waiter): Reply {
    const reply = this.machine.answer(waiter.query);
    if (reply.is !== 'blocked') this.end(waiter, reply);
    else if (reply.key !== waiter.key) this.enqueue(waiter, reply.key);
    return reply;
  }

  private enqueue(waiter: Waiter, key: Key): void {
    this.dequeue(waiter);
    waiter.key = key;
    waiter.queue = (this.queues.get(key) ?? new Set()).add(waiter);
    this.queues.set(key, waiter.queue);
  }

  private dequeue(waiter: Waiter): void {
    waiter.queue.delete(waiter);
    if (waiter.key !== undefined && waiter.queue.size === 0) this.queues.delete(waiter.key);
  }

  private end(waiter: Waiter, reply: Reply | undefined): void {
    waiter.timer.cancel();
    this.dequeue(waiter);
    waiter.respond(reply);
  }
}

function isLocking(query: Query): query is Extract<Query, { ask: 'probe' }> {
  return query.ask === 'probe' && query.isLocking;
}
