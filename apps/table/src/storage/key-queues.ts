/**
 * Runs the tasks of one node that share a key one after the other, first come, first served. A task joins all its queues at once, so none
 * can deadlock. Their length is bounded by the number of requests that the server admits.
 */
export class KeyQueues {
  readonly #tails = new Map<string, Promise<void>>();

  async run<Result>(keys: readonly string[], task: () => Promise<Result>): Promise<Result> {
    const earlier = keys.flatMap((key) => this.#tails.get(key) ?? []);
    let finish!: () => void;
    const finished = new Promise<void>((resolve) => (finish = resolve));
    for (const key of keys) this.#tails.set(key, finished);
    try {
      if (earlier.length > 0) await Promise.all(earlier);
      return await task();
    } finally {
      finish();
      for (const key of keys) if (this.#tails.get(key) === finished) this.#tails.delete(key);
    }
  }
}
