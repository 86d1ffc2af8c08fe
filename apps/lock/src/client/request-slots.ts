import { onAbort } from './timers.ts';

/** Bounds the requests in flight, so that thousands of callers cannot keep the event loop or the connections from a renewal. */
export class RequestSlots {
  private free: number;
  private readonly waiting = new Set<() => void>();

  constructor(count: number) {
    this.free = count;
  }

  /** Runs `task` in a slot, in the order of the calls. Rejects with the signal's reason if that fires first. */
  async run<T>(signal: AbortSignal, task: () => Promise<T>): Promise<T> {
    signal.throwIfAborted();
    if (this.free > 0) this.free -= 1;
    else await this.turn(signal);
    try {
      return await task();
    } finally {
      const [next] = this.waiting;
      if (next === undefined) this.free += 1;
      else next();
    }
  }

  private turn(signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const enter = (): void => (this.waiting.delete(enter), forget(), resolve());
      const forget = onAbort(signal, () => (this.waiting.delete(enter), reject(signal.reason as Error)));
      this.waiting.add(enter);
    });
  }
}
