import { monotonicMs, onAbort } from './timers.ts';

const minSlots = 16;
const maxSlots = 256;
/** An answer that takes this much longer than the fastest one has waited in a queue, at the member or in this process. */
const maxQueuedMs = 200;

/** A call that waits for a slot. */
export interface SlotWish {
  readonly signal: AbortSignal;
  /** True for the calls of a holder, for which other clients may be waiting. They pass the calls that wait to be sent. Default false. */
  readonly isUrgent?: boolean;
  /** The time at which the caller gives up. Default: never. */
  readonly deadlineMs?: number;
}

interface Waiter {
  readonly enter: () => void;
  /** When the call has spent a third of its time waiting for a slot. */
  readonly staleMs: number;
  readonly deadlineMs: number;
  isWaiting: boolean;
}

/**
 * Bounds the requests in flight, so that thousands of callers cannot keep the event loop, the connections or the member from a renewal. Like
 * a congestion window, the bound starts low at each member and grows while answers are prompt.
 *
 * Under lasting overload, the oldest call is always close to its deadline, and one with a short timeout never becomes the oldest. So
 * every second slot goes to the newest call that has a deadline, and a stale call loses its place among the oldest.
 */
export class RequestSlots {
  private slots = minSlots;
  private used = 0;
  private fastestMs = Infinity;
  private readonly urgent = new Set<Waiter>();
  private readonly waiting = new Set<Waiter>();
  /** The calls with a deadline, the newest last. Those that wait no more are removed now and then. */
  private timed: Waiter[] = [];
  private count = 0;
  private isNewestNext = false;
  private lastAnswerMs = 0;

  /** True if a request that has failed should wait for a slot again. */
  get isOverfull(): boolean {
    return this.used > this.slots;
  }

  /** Runs `task` in a slot, urgent tasks first. Rejects with the signal's reason if that fires first. */
  async run<T>({ signal, isUrgent, deadlineMs = Infinity }: SlotWish, task: () => Promise<T>): Promise<T> {
    const queue = isUrgent === true ? this.urgent : this.waiting;
    signal.throwIfAborted();
    await new Promise<void>((resolve, reject) => {
      const leave = (): void => {
        forget();
        queue.delete(waiter);
        waiter.isWaiting = false;
        if (this.timed.length > 2 * --this.count) this.timed = this.timed.filter(({ isWaiting }) => isWaiting);
      };
      const staleMs = (2 * monotonicMs() + deadlineMs) / 3;
      const waiter = { enter: (): void => (leave(), resolve()), staleMs, deadlineMs, isWaiting: true };
      const forget = onAbort(signal, () => (leave(), reject(signal.reason as Error)));
      queue.add(waiter);
      this.count += 1;
      if (deadlineMs !== Infinity) this.timed.push(waiter);
      this.admit();
    });
    try {
      return await task();
    } finally {
      this.used -= 1;
      this.admit();
    }
  }

  answered(durationMs: number): void {
    this.fastestMs = Math.min(this.fastestMs, durationMs);
    this.lastAnswerMs = durationMs;
    const change = durationMs > this.fastestMs + maxQueuedMs ? -1 : Number(this.count > 0);
    this.slots = Math.min(Math.max(this.slots + change, minSlots), maxSlots);
  }

  /** Called when the client moves to another member. */
  restart(): void {
    [this.slots, this.fastestMs] = [minSlots, Infinity];
  }

  private admit(): void {
    while (this.used < this.slots) {
      const waiter = this.urgent.values().next().value ?? this.next(monotonicMs());
      if (waiter === undefined) return;
      this.used += 1;
      waiter.enter();
    }
  }

  private next(nowMs: number): Waiter | undefined {
    this.isNewestNext = !this.isNewestNext;
    return (this.isNewestNext ? this.newest(nowMs) : undefined) ?? this.oldest(nowMs) ?? this.newest(nowMs);
  }

  private oldest(nowMs: number): Waiter | undefined {
    for (const waiter of this.waiting) {
      if (nowMs <= waiter.staleMs) return waiter;
      this.waiting.delete(waiter);
    }
    return undefined;
  }

  /** A stale call whose answer would come too late is left to its timeout, because cancelling its request would cost further ones. */
  private newest(nowMs: number): Waiter | undefined {
    for (let waiter = this.timed.pop(); waiter !== undefined; waiter = this.timed.pop())
      if (waiter.isWaiting && (nowMs <= waiter.staleMs || nowMs + this.lastAnswerMs < waiter.deadlineMs)) return waiter;
    return undefined;
  }
}
