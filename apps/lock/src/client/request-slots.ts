import { onAbort } from './timers.ts';

const minSlots = 16;
const maxSlots = 256;
/** An answer that takes this much longer than the fastest one has waited in a queue, at the member or in this process. */
const maxQueuedMs = 200;

/**
 * Bounds the requests in flight, so that thousands of callers cannot keep the event loop, the connections or the member from a renewal. Like
 * a congestion window, the bound starts low at each member and grows while answers are prompt.
 */
export class RequestSlots {
  private slots = minSlots;
  private used = 0;
  private fastestMs = Infinity;
  private readonly urgent = new Set<() => void>();
  private readonly waiting = new Set<() => void>();

  /** True if a request that has failed should wait for a slot again. */
  get isOverfull(): boolean {
    return this.used > this.slots;
  }

  /** Runs `task` in a slot, urgent tasks first, and else in the order of the calls. Rejects with the signal's reason if that fires first. */
  async run<T>(signal: AbortSignal, isUrgent: boolean, task: () => Promise<T>): Promise<T> {
    const queue = isUrgent ? this.urgent : this.waiting;
    signal.throwIfAborted();
    await new Promise<void>((resolve, reject) => {
      const enter = (): void => (forget(), resolve());
      const forget = onAbort(signal, () => (queue.delete(enter), reject(signal.reason as Error)));
      queue.add(enter);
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
    const change = durationMs > this.fastestMs + maxQueuedMs ? -1 : Number(this.waiting.size + this.urgent.size > 0);
    this.slots = Math.min(Math.max(this.slots + change, minSlots), maxSlots);
  }

  /** Called when the client moves to another member. */
  restart(): void {
    [this.slots, this.fastestMs] = [minSlots, Infinity];
  }

  private admit(): void {
    for (const queue of [this.urgent, this.waiting])
      for (const enter of queue) {
        if (this.used >= this.slots) return;
        this.used += 1;
        queue.delete(enter);
        enter();
      }
  }
}
