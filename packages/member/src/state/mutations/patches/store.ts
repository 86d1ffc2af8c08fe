import { type Sequence, sequenceOf, type Splice } from './long-list.ts';

export type Key = string | number;
export type Properties = Record<Key, unknown>;

/** A way to read a tree of plain data, which may show the tree as it was or as it will be. An absent property is `undefined`. */
export interface View {
  get(owner: object, key: Key): unknown;
  keys(object: object): readonly string[];
  items(list: readonly unknown[]): Sequence;
}

/** How a new version of a long list differs from the old one. The splices go from the back to the front. */
export type ListChange = readonly [old: Sequence, splices: readonly Splice[]];

/** The only two ways in which a patch changes a tree. */
export interface Store extends View {
  countKeys(object: object): number;
  /** The value `undefined` deletes a property. With `change`, that is all in which the value differs from the old one. */
  set(owner: object, key: Key, value: unknown, change?: ListChange): void;
  splice(list: unknown[], start: number, count: number, items: readonly unknown[]): void;
}

/** More items than this are not spread into arguments, which would overflow the stack. */
const maxArguments = 1000;

/** Reads and changes the objects themselves. */
export const directStore: Store = {
  get: (owner, key) => (Object.hasOwn(owner, key) ? (owner as Properties)[key] : undefined),
  keys: (object) => Object.keys(object),
  items: sequenceOf,
  countKeys: (object) => Object.keys(object).length,
  set(owner, key, value) {
    if (value === undefined) Reflect.deleteProperty(owner, key);
    else (owner as Properties)[key] = value;
  },
  splice(list, start, count, items) {
    if (items.length <= maxArguments) {
      list.splice(start, count, ...items);
      return;
    }
    const rest = list.splice(start).slice(count);
    for (const part of [items, rest]) for (const item of part) list.push(item);
  },
};

export function isContainer(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/** Turns the long lists in a tree into ordinary arrays, which a command can change. */
export function restoreArrays(owner: object): void {
  for (const key of Array.isArray(owner) ? owner.keys() : Object.keys(owner)) {
    let value = (owner as Properties)[key];
    if (Array.isArray(value) && sequenceOf(value) !== value) (owner as Properties)[key] = value = sequenceOf(value).slice();
    if (isContainer(value)) restoreArrays(value);
  }
}

/** Returns the keys of an object after `added` were added to `kept`. JavaScript lists integers first, in ascending order. */
export function keysInOrder(kept: readonly string[], added: readonly string[]): string[] {
  const keys = [...kept, ...added];
  return added.some((key) => /^\d+$/u.test(key)) ? Object.keys(Object.fromEntries(keys.map((key) => [key, 0]))) : keys;
}
