import type { Member } from '../member.ts';

const tasksPerTurn = 4;

/** Runs tasks in order, a few in each turn of the event loop, so that all other work goes on between them. */
export class TurnQueue {
  readonly #host: Member['host'];
  readonly #tasks = new Set<() => void>();
  #isScheduled = false;

  constructor(host: Member['host']) {
    this.#host = host;
  }

  add(task: () => void): { cancel(): void } {
    this.#tasks.add(task);
    if (!this.#isScheduled) this.#schedule(0);
    return { cancel: () => void this.#tasks.delete(task) };
  }

  #schedule(delayMs: number): void {
    this.#isScheduled = true;
    this.#host.at(this.#host.monotonicMs() + delayMs, () => {
      for (const task of [...this.#tasks].slice(0, tasksPerTurn)) if (this.#tasks.delete(task)) task();
      this.#isScheduled = false;
      if (this.#tasks.size > 0) this.#schedule(1);
    });
  }
}
