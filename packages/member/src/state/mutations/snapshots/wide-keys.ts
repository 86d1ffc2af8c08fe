import type { Key } from '../patches/store.ts';

export const maxNarrowKeys = 256;

/**
 * Keeps the keys of a state's wide objects. `Object.keys` sorts them in one step, which takes about 0.5 s for 400,000 keys, whereas a set is
 * copied in milliseconds. Keys that are integers stay where they were added, but every object that gets them sorts them again.
 */
export class WideKeys {
  readonly #sets = new WeakMap<object, Set<string>>();

  /** Returns a copy of the keys. If there are many, each later change of the object must be reported to `written`. */
  list(object: object): readonly string[] {
    const known = this.#sets.get(object);
    if (known !== undefined) return [...known];
    const keys = Object.keys(object);
    if (keys.length > maxNarrowKeys) this.#sets.set(object, new Set(keys));
    return keys;
  }

  /** Lists a wide object only once. */
  count(object: object): number {
    return this.#sets.get(object)?.size ?? this.list(object).length;
  }

  /** Begins to keep the keys of an object that is still empty. */
  track(object: object): void {
    this.#sets.set(object, new Set());
  }

  /** The value `undefined` stands for a deletion. */
  written(owner: object, key: Key, value: unknown): void {
    if (value === undefined) this.#sets.get(owner)?.delete(key as string);
    else this.#sets.get(owner)?.add(key as string);
  }
}
