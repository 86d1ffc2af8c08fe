import { argumentError } from '@quorate/interface';
import type { VirtualTime } from '../scheduler.ts';

/** How a driver moves time. */
export interface Stepping {
  /**
   * Moves time once, or returns false because it has reached `endMs`. Promises continue only between two steps, so their size is part of
   * the run. Default: all events of the next instant.
   */
  readonly step?: (time: VirtualTime, endMs: number) => boolean;
  /** How much time `run` and `until` let pass before they reject. Default 60 000. */
  readonly limitMs?: number;
}

/**
 * How long virtual time goes on while only watchers and leader tasks are waiting. Without a limit, a test that leaves one behind would
 * never let its process end.
 */
const idleMs = 60_000;

const withoutChannel =
  "A test cluster needs the global MessageChannel, which Jest's jsdom environment hides. Begin the test file with the comment /** @jest-environment node */.";

/**
 * Moves virtual time while promises are pending that depend on it. Each `run`, `until` and `advance` takes steps of its own, for one caller at
 * a time. Any number of `call` and `wait` share their steps.
 */
export class TimeDriver {
  readonly #time: VirtualTime;
  readonly #step: (endMs: number) => boolean;
  readonly #limitMs: number;
  #calls = 0;
  #waits = 0;
  #idleUntilMs = 0;
  #isRunning = false;

  constructor(time: VirtualTime, { step = nextInstant, limitMs = 60_000 }: Stepping = {}) {
    if (typeof MessageChannel !== 'function') throw argumentError(withoutChannel);
    this.#time = time;
    this.#step = (endMs) => step(time, endMs);
    this.#limitMs = limitMs;
  }

  /** Moves time until the condition holds. It is checked before each step. */
  until(isDone: () => boolean, limitMs: number = this.#limitMs): Promise<void> {
    const endMs = this.#time.nowMs + limitMs;
    return repeat(() => {
      if (isDone()) return false;
      if (this.#step(endMs)) return true;
      throw new Error(`not within ${limitMs} ms: ${String(isDone)}`);
    });
  }

  /** Moves time until a promise settles. */
  async run<T>(pending: Promise<T>, limitMs?: number): Promise<T> {
    let isSettled = false;
    const settle = (): void => void (isSettled = true);
    pending.then(settle, settle);
    await this.until(() => isSettled, limitMs);
    return pending;
  }

  advance(ms: number): Promise<void> {
    return this.run(this.pause(ms), Number.POSITIVE_INFINITY);
  }

  /** Resolves when `ms` have passed, but does not move time. */
  pause(ms: number): Promise<void> {
    return new Promise((resolve) => void this.#time.at(this.#time.nowMs + ms, resolve));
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

  #start(): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    void repeat(() => {
      const endMs = this.#calls > 0 ? Number.POSITIVE_INFINITY : this.#idleUntilMs;
      return (this.#isRunning = this.#calls + this.#waits > 0 && this.#step(endMs));
    });
  }
}

export function nextInstant(time: VirtualTime, endMs: number): boolean {
  if (!time.step(endMs)) return false;
  time.runUntil(time.nowMs);
  return true;
}

/**
 * Calls `turn` until it returns false, each time in a task of its own, so that all promise continuations run in between. The tasks are
 * messages, because fake timers replace every other way to start one.
 */
async function repeat(turn: () => boolean): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  let wake = (): void => undefined;
  // The message goes there and back. Messages to a single port are delivered in batches, which delays real timers on Node, and lets
  // no continuation run in between on Deno.
  port2.addEventListener('message', () => port2.postMessage(0, []));
  port1.addEventListener('message', () => wake());
  port1.start();
  port2.start();
  try {
    do {
      port1.postMessage(0, []);
      await new Promise<void>((resolve) => (wake = resolve));
    } while (turn());
  } finally {
    port1.close();
    port2.close();
  }
}
