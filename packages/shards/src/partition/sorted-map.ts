import imported from 'sorted-btree';
import { compareKeys } from '../keys.ts';
import type { Key } from '../keys.ts';

type BTree = typeof imported.default;

// The module is CommonJS with a default export. Node imports its exports object, and some other runtimes the class itself.
const BTree = typeof imported === 'function' ? (imported as BTree) : imported.default;

/** A B+ tree by key. `clone` takes constant time, and later changes copy only the nodes that they touch. */
export type SortedMap<Value> = InstanceType<typeof imported.default<Key, Value>>;

export function sortedMap<Value>(): SortedMap<Value> {
  return new BTree<Key, Value>(undefined, compareKeys);
}
