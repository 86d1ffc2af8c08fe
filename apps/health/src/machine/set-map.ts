const none: ReadonlySet<never> = new Set();

/** A set of values for each name. A name takes no memory once its set is empty. */
export class SetMap<V> {
  readonly #sets = new Map<string, Set<V>>();

  get size(): number {
    return this.#sets.size;
  }

  get(name: string): ReadonlySet<V> {
    return this.#sets.get(name) ?? none;
  }

  add(name: string, value: V): void {
    this.#sets.set(name, (this.#sets.get(name) ?? new Set<V>()).add(value));
  }

  delete(name: string, value: V): void {
    const set = this.#sets.get(name);
    if (set?.delete(value) === true && set.size === 0) this.#sets.delete(name);
  }
}
