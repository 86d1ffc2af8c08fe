import { type Sequence, sequenceOf } from '../patches/long-list.ts';
import { directStore, type Key, type View } from '../patches/store.ts';
import { maxNarrowKeys, type WideKeys } from './wide-keys.ts';

/** Shows a state as it was when this view was created. It must be told of each change beforehand. */
export class FrozenView implements View {
  readonly #values = new WeakMap<object, Map<Key, unknown>>();
  readonly #keys = new WeakMap<object, readonly string[]>();
  readonly #items = new WeakMap<object, readonly unknown[]>();
  readonly #wideKeys: WideKeys;

  constructor(wideKeys: WideKeys) {
    this.#wideKeys = wideKeys;
  }

  get(owner: object, key: Key): unknown {
    if (Array.isArray(owner)) return this.items(owner).at(key as number);
    const old = this.#values.get(owner);
    return old?.has(key) === true ? old.get(key) : directStore.get(owner, key);
  }

  keys(object: object): readonly string[] {
    const keys = this.#keys.get(object) ?? this.#wideKeys.list(object);
    if (keys.length > maxNarrowKeys) this.#keys.set(object, keys);
    return keys;
  }

  items(list: readonly unknown[]): Sequence {
    return this.#items.get(list) ?? sequenceOf(list);
  }

  /** True if the object or list itself has changed, whatever has happened to its values. */
  hasChanged(owner: object): boolean {
    return (Array.isArray(owner) ? this.#items : this.#values).has(owner);
  }

  beforeChange(owner: object, key: Key): void {
    if (!this.hasChanged(owner)) {
      if (Array.isArray(owner)) this.#items.set(owner, owner.slice());
      else {
        this.#keys.set(owner, this.keys(owner));
        this.#values.set(owner, new Map());
      }
    }
    this.#values.get(owner)?.set(key, this.get(owner, key));
  }
}
