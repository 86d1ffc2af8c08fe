import { at, invariant } from '@quorate/interface';
import { compareBytes } from './compare-bytes.ts';
import type { KeyHistory } from './key-history.ts';
import type { KeyProbe } from './key-probe.ts';
import { KeyRow, sharedBytes, type KeySearch, type StoredKey } from './key-row.ts';
import { KeyTable } from './key-table.ts';

/** The largest number of entries in a leaf, and of children in an inner node. */
const fanout = 64;

class Leaf extends KeyRow<KeyHistory> {
  /** The number of keys that exist now; other keys have only old versions. */
  live = 0;
}

/** `children[i]` holds the keys below `keys[i]` and not below `keys[i - 1]`. */
class Inner extends KeyRow<StoredKey> {
  readonly children: Node[];
  /** The sum of the children's `live`. */
  live: number;

  constructor(children: Node[]) {
    super();
    this.children = children;
    this.live = children.reduce((sum, child) => sum + child.live, 0);
  }
}

type Node = Leaf | Inner;

/** The right half of a node that was split because it was full. */
interface Split {
  readonly bound: Uint8Array;
  readonly right: Node;
}

/**
 * Keys in bytewise order: a B+ tree. Nodes are split when full and removed when empty, but never merged. With mixed workloads this costs
 * little space and makes the code much simpler (Johnson and Shasha, "B-trees with inserts and deletes: why free-at-empty is better than
 * merge-at-half", 1993).
 */
export class KeyTree {
  private root: Node = new Leaf();
  private readonly table = new KeyTable();
  private count = 0;

  get size(): number {
    return this.count;
  }

  find(key: Uint8Array): KeyHistory | undefined {
    return this.table.find(this.table.probe(key));
  }

  /** Prepares a key for `findProbed`, and computes the hash that a new history needs. The probe is valid until the next look-up. */
  probe(key: Uint8Array): KeyProbe {
    return this.table.probe(key);
  }

  findProbed(probe: KeyProbe): KeyHistory | undefined {
    return this.table.find(probe);
  }

  /** Adds the history of `key`, which must have a version, and must not be in the tree. */
  insert(history: KeyHistory, key: Uint8Array): void {
    this.add({ key, knownBytes: 0, history, isLast: false });
  }

  /** Like `insert`, without a search, for a key that is above all keys that the tree ever had. */
  append(history: KeyHistory, key: Uint8Array): void {
    this.add({ key, knownBytes: 0, history, isLast: true });
  }

  /** Removes a key, which must be in the tree. */
  remove(history: KeyHistory): void {
    removeFrom(this.root, history, searchFor(history.key));
    this.table.remove(history);
    while (this.root instanceof Inner && this.root.children.length < 2) this.root = this.root.children[0] ?? new Leaf();
    this.count--;
  }

  /** Must be called whenever a key in the tree begins to exist (1) or stops existing (−1). */
  adjustLive(key: Uint8Array, change: 1 | -1): void {
    const search = searchFor(key);
    let node = this.root;
    node.live += change;
    while (node instanceof Inner) {
      node = at(node.children, node.placeOf(search, true));
      node.live += change;
    }
  }

  /** The number of keys in a range that exist now, computed without visiting them. */
  countLive(start: Uint8Array, end: Uint8Array | undefined): number {
    const upTo = end === undefined ? this.root.live : this.liveBelow(end);
    // A range that ends before it starts is empty.
    return Math.max(0, upTo - this.liveBelow(start));
  }

  /**
   * Calls `visit` for each key from `start` on, in order, until it returns false. `end` is exclusive; undefined: no end. The tree must not
   * change during the scan.
   */
  scan(start: Uint8Array, end: Uint8Array | undefined, visit: (history: KeyHistory) => boolean): void {
    scanNode(this.root, { search: searchFor(start), end, visit });
  }

  private add(insertion: Insertion): void {
    const split = insertInto(this.root, insertion);
    if (split !== undefined) {
      const root = new Inner([this.root, split.right]);
      root.insert(0, storedKey(split.bound), split.bound);
      this.root = root;
    }
    this.table.add(insertion.history);
    this.count++;
  }

  private liveBelow(key: Uint8Array): number {
    const search = searchFor(key);
    let live = 0;
    let node = this.root;
    while (node instanceof Inner) {
      const place = node.placeOf(search, true);
      for (let i = 0; i < place; i++) live += at(node.children, i).live;
      node = at(node.children, place);
    }
    return live + liveAmong(node, node.placeOf(search, false));
  }
}

interface Insertion extends KeySearch {
  readonly history: KeyHistory;
  readonly isLast: boolean;
}

function searchFor(key: Uint8Array): KeySearch {
  return { key, knownBytes: 0 };
}

function storedKey(key: Uint8Array): StoredKey {
  return { keySource: key, keyStart: 0, keyBytes: key.length };
}

// The number of keys that exist among the first `count` of a leaf.
function liveAmong({ keys, live }: Leaf, count: number): number {
  if (live === keys.length) return count;
  let found = 0;
  for (let i = 0; i < count; i++) if (at(keys, i).current() !== undefined) found++;
  return found;
}

function insertInto(node: Node, insertion: Insertion): Split | undefined {
  const { history, key, isLast } = insertion;
  if (history.current() !== undefined) node.live++;
  const place = isLast ? node.keys.length : node.placeOf(insertion, true);
  if (!(node instanceof Inner)) {
    node.insert(place, history, key);
    // Keys are often inserted in rising order. A split at the end then leaves full leaves instead of half-empty ones.
    return node.keys.length > fanout ? splitLeaf(node, place === fanout ? fanout : fanout >>> 1) : undefined;
  }
  const split = insertInto(node.children[place] as Node, insertion);
  if (split === undefined) return undefined;
  node.insert(place, storedKey(split.bound), split.bound);
  node.sharpen();
  node.children.splice(place + 1, 0, split.right);
  return node.children.length > fanout ? splitInner(node) : undefined;
}

function splitLeaf(leaf: Leaf, place: number): Split {
  const [below, above] = [at(leaf.keys, place - 1).key, at(leaf.keys, place).key];
  const right = new Leaf();
  right.live = leaf.live - liveAmong(leaf, place);
  leaf.live -= right.live;
  leaf.moveTail(place, right);
  // The shortest bound that parts the two; a copy, because the key is a view, and the bound may be needed longer.
  return { bound: above.slice(0, sharedBytes(below, above, 0) + 1), right };
}

function splitInner(inner: Inner): Split {
  const middle = inner.children.length >>> 1;
  const right = new Inner(inner.children.splice(middle));
  inner.live -= right.live;
  inner.moveTail(middle, right);
  const bound = at(inner.keys, middle - 1).keySource;
  inner.remove(middle - 1);
  return { bound, right };
}

// Returns true where the node is now empty.
function removeFrom(node: Node, history: KeyHistory, search: KeySearch): boolean {
  if (!(node instanceof Inner)) {
    const place = node.keys.indexOf(history);
    invariant(place >= 0, 'a removed key is in the tree');
    node.remove(place);
    return node.keys.length === 0;
  }
  const place = node.placeOf(search, true);
  if (!removeFrom(at(node.children, place), history, search)) return false;
  node.children.splice(place, 1);
  node.remove(Math.max(place - 1, 0));
  return node.children.length === 0;
}

interface Scan {
  readonly search: KeySearch;
  readonly end: Uint8Array | undefined;
  readonly visit: (history: KeyHistory) => boolean;
}

// Returns false where the scan is over. Only the path to the first leaf must compare with `start`.
function scanNode(node: Node, scan: Scan, fromStart = true): boolean {
  if (!(node instanceof Inner)) return scanLeaf(node, scan, fromStart);
  const first = fromStart ? node.placeOf(scan.search, true) : 0;
  for (let place = first; place < node.children.length; place++) {
    const beyond = place > first && scan.end !== undefined && compareBytes(at(node.keys, place - 1).keySource, scan.end) >= 0;
    if (beyond || !scanNode(at(node.children, place), scan, fromStart && place === first)) return false;
  }
  return true;
}

function scanLeaf(leaf: Leaf, { search, end, visit }: Scan, fromStart: boolean): boolean {
  const { keys } = leaf;
  const stop = end === undefined ? keys.length : leaf.placeOf(searchFor(end), false);
  for (let place = fromStart ? leaf.placeOf(search, false) : 0; place < stop; place++) {
    if (!visit(keys[place] as KeyHistory)) return false;
  }
  return stop === keys.length;
}
