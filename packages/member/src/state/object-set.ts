/** V8 refuses a set its 16,777,217th entry, and a state in a large heap may have more objects than that. */
const maxSetSize = 2 ** 23;

/** A set of objects of any size. */
export class ObjectSet {
  #last = new Set<object>();
  readonly #full: Set<object>[] = [];
  readonly #maxSize: number;

  constructor(maxSize: number = maxSetSize) {
    this.#maxSize = maxSize;
  }

  /** Returns false if the set had the object already. */
  add(object: object): boolean {
    for (const set of this.#full) if (set.has(object)) return false;
    if (this.#last.size === this.#last.add(object).size) return false;
    if (this.#last.size < this.#maxSize) return true;
    this.#full.push(this.#last);
    this.#last = new Set();
    return true;
  }

  delete(object: object): void {
    if (!this.#last.delete(object)) for (const set of this.#full) set.delete(object);
  }

  *[Symbol.iterator](): Generator<object, void> {
    for (const set of [...this.#full, this.#last]) yield* set;
  }
}
