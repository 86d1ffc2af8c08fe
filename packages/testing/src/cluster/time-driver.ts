import type { VirtualTime } from '@quorate/simulator';

/**
 * How long virtual time goes on while only watchers and leader tasks are waiting. Without a limit, a test that leaves one behind would
 * never let its process end.
 */
const idleMs = 60_000;

/** Moves virtual time while promises are pending that depend on it. */
export class TimeDriver {
  readonly #time: VirtualTime;
  #calls = 0;
  #waits = 0;
  #idleUntilMs = 0;
  #isRunning = false;

  constructor(time: VirtualTime) {
    this.#time = time;
  }

  /** Moves time until a promise settles that has a timeout of its own. */
  async call<T>(pending: Promise<T>): Promise<T> {
    this.#calls += 1;
    this.#start();
    try {
      return await pending;
    } finally {
      this.#calls -= 1;
      this.#idleUntilMs = this.#time.nowMs + idleMs;
    }
  }

  /** Moves time for a promise that may never settle, but only for `idleMs` after the last activity. */
  async wait<T>(pending: Promise<T>): Promise<T> {
    this.#waits += 1;
    this.#idleUntilMs = this.#time.nowMs + idleMs;
    this.#start();
    try {
      return await pending;
    } finally {
      this.#waits -= 1;
    }
  }

  /**
   * Each instant runs in a task of its own, so that all promise continuations run before time moves on. The tasks are messages, because
   * fake timers replace every other way to start one.
   */
  #start(): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    const { port1, port2 } = new MessageChannel();
    // The message goes there and back. Messages to a single port are delivered in batches, which delays real timers on Node, and lets
    // no continuation run in between on Deno.
    const again = (): void => port1.postMessage(0, []);
    port2.addEventListener('message', () => port2.postMessage(0, []));
    port1.addEventListener('message', () => {
      if (this.#runInstant()) return again();
      this.#isRunning = false;
      port1.close();
      port2.close();
    });
    port1.start();
    port2.start();
    again();
  }

  /** Runs all events of the next instant. Returns false if there is nothing to move time for. */
  #runInstant(): boolean {
    const time = this.#time;
    if (this.#calls === 0 && this.#waits === 0) return false;
    if (!time.step(this.#calls > 0 ? Number.POSITIVE_INFINITY : this.#idleUntilMs)) return false;
    time.runUntil(time.nowMs);
    return true;
  }
}
