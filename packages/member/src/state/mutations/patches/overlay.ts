import type { Sequence } from './long-list.ts';
import { directStore, type Key, keysInOrder, type Store } from './store.ts';

interface Pending {
  value: unknown;
  /** The number of the last patch that has written the property. */
  writtenBy: number;
  /** The number of the patch that has put the property last among the keys, or 0. */
  readonly addedBy: number;
}

/** The copy of a longer list outlives its patch, because the next patch would have to copy the list again. */
const maxShortList = 256;

/**
 * Shows a state as it will be after the patches that the leader has proposed, without changing the state. Invariant: it shows the same
 * however many of these patches the state has taken, provided that the state gets the very objects that the overlay got.
 */
export class Overlay implements Store {
  readonly #below: Store;
  readonly #objects = new Map<object, Map<Key, Pending>>();
  readonly #lists = new WeakMap<object, { readonly items: unknown[]; writtenBy: number }>();
  /** How many keys the pending patches add to an object, less those that they delete. */
  readonly #growth = new Map<object, number>();
  #touched: (readonly [owner: object, key: Key, growth: number])[] = [];
  #current = 1;
  #applied = 0;

  constructor(below: Store = directStore) {
    this.#below = below;
  }

  get(owner: object, key: Key): unknown {
    if (Array.isArray(owner)) return typeof key === 'number' ? this.items(owner).at(key) : undefined;
    const pending = this.#objects.size === 0 ? undefined : this.#objects.get(owner)?.get(key);
    return pending === undefined ? this.#below.get(owner, key) : pending.value;
  }

  keys(object: object): readonly string[] {
    const [keys, pending] = [this.#below.keys(object), this.#objects.get(object)];
    if (pending === undefined) return keys;
    const moved = new Map([...pending].filter(([, { value, addedBy }]) => value === undefined || addedBy > this.#applied));
    const added = [...moved].flatMap(([key, { value }]) => (value === undefined ? [] : [key as string]));
    return keysInOrder(
      keys.filter((key) => !moved.has(key)),
      added,
    );
  }

  countKeys(object: object): number {
    return this.#below.countKeys(object) + (this.#growth.get(object) ?? 0);
  }

  items(list: readonly unknown[]): Sequence {
    return this.#lists.get(list)?.items ?? this.#below.items(list);
  }

  set(owner: object, key: Key, value: unknown): void {
    if (Array.isArray(owner)) return directStore.set(this.#copyOf(owner), key, value);
    const isAdded = this.get(owner, key) === undefined;
    let pending = this.#objects.get(owner);
    if (pending === undefined) this.#objects.set(owner, (pending = new Map()));
    if (isAdded) pending.delete(key);
    pending.set(key, { value, writtenBy: this.#current, addedBy: isAdded ? this.#current : (pending.get(key)?.addedBy ?? 0) });
    const growth = Number(isAdded) - Number(value === undefined);
    this.#grow(owner, growth);
    this.#touched.push([owner, key, growth]);
  }

  splice(list: unknown[], start: number, count: number, items: readonly unknown[]): void {
    directStore.splice(this.#copyOf(list), start, count, items);
  }

  /** Ends the writes of a patch. Returns the function to call once the state has taken that patch. */
  endPatch(): () => void {
    const [number, touched] = [this.#current++, this.#touched];
    this.#touched = [];
    return () => {
      this.#applied = number;
      for (const [owner, key, growth] of touched) {
        this.#grow(owner, -growth);
        this.#forget(owner, key);
      }
    };
  }

  #grow(owner: object, keys: number): void {
    const growth = (this.#growth.get(owner) ?? 0) + keys;
    if (growth === 0) this.#growth.delete(owner);
    else this.#growth.set(owner, growth);
  }

  #forget(owner: object, key: Key): void {
    if (Array.isArray(owner)) {
      if (owner.length <= maxShortList && this.#lists.get(owner)?.writtenBy === this.#applied) this.#lists.delete(owner);
      return;
    }
    const pending = this.#objects.get(owner);
    if (pending?.get(key)?.writtenBy === this.#applied) pending.delete(key);
    if (pending?.size === 0) this.#objects.delete(owner);
  }

  #copyOf(list: readonly unknown[]): unknown[] {
    let copy = this.#lists.get(list);
    if (copy === undefined) this.#lists.set(list, (copy = { items: this.#below.items(list).slice(), writtenBy: 0 }));
    copy.writtenBy = this.#current;
    this.#touched.push([list, 0, 0]);
    return copy.items;
  }
}
