import type { Host } from '@quorate/interface';

/** The part of a host that measures and waits for time. */
export type Clock = Pick<Host, 'monotonicMs' | 'at'>;

/** A condition variable. A waiter must check its condition again, because an abort also ends the wait. */
export class Condition {
  readonly #waiters = new Set<() => void>();

  wait(stop: AbortSignal): Promise<void> {
    if (stop.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#waiters.delete(wake);
        stop.removeEventListener('abort', wake);
        resolve();
      };
      this.#waiters.add(wake);
      stop.addEventListener('abort', wake);
    });
  }

  /** Wakes all waiters. They continue in a microtask, which is after the member's current turn. */
  notify(): void {
    if (this.#waiters.size > 0) for (const wake of this.#waiters) wake();
  }
}

/** After work that took one unit of time, it is not repeated for this many units. */
const idleFactor = 4;

/** Limits work that is repeated after every change to a fifth of the time, so that it cannot crowd out the commands. */
export class Throttle {
  readonly #clock: Clock;
  readonly #due = new Condition();
  #notBeforeMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Waits until the work may run again. A wait below the timers' resolution of a millisecond is added to the next. */
  async ready(stop: AbortSignal): Promise<void> {
    const waitMs = this.#notBeforeMs - this.#clock.monotonicMs();
    if (waitMs >= 1) await sleep(this.#clock, waitMs, stop, this.#due);
  }

  /** Ends all waits, because the work will not run again. */
  release(): void {
    this.#notBeforeMs = Number.NEGATIVE_INFINITY;
    this.#due.notify();
  }

  run<T>(work: () => T): T {
    const startMs = this.#clock.monotonicMs();
    const result = work();
    const endMs = this.#clock.monotonicMs();
    this.#notBeforeMs = Math.max(this.#notBeforeMs, startMs) + (1 + idleFactor) * (endMs - startMs);
    return result;
  }
}

/** Waits for a time, or until `stop` is aborted or `due` is notified. */
export async function sleep(clock: Clock, ms: number, stop: AbortSignal, due: Condition = new Condition()): Promise<void> {
  const timer = clock.at(clock.monotonicMs() + ms, () => due.notify());
  await due.wait(stop);
  timer.cancel();
}
