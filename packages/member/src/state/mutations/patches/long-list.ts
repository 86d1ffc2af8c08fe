// A long list whose items move, as those of a queue do.
//
// V8 moves every later item of an array when one is inserted or removed. So the state holds such a list as a B-tree, behind a read-only
// proxy that looks like the array. The tree is immutable: a change makes a new version that shares most nodes, and takes the place of the
// old one in its parent. Snapshots and the leader's overlay therefore keep their versions without a copy.

import { invariant } from '@quorate/interface';

/** What an array and a {@link LongList} have in common. Indexes must not be negative. */
export type Sequence = Pick<readonly unknown[], 'length' | 'at' | 'slice'>;
export type Splice = readonly [start: number, count: number, items: readonly unknown[]];

interface Node {
  readonly isLeaf: boolean;
  /** The items of a leaf, or the children of any other node. */
  readonly members: readonly unknown[];
  /** The number of items below the node. */
  readonly size: number;
}

const maxMembers = 64;
const emptyLeaf: Node = { isLeaf: true, members: [], size: 0 };
const treeKey = Symbol('tree');
/** Node prints the target of a proxy, which is empty here, unless the target has this method. */
const printing = {
  [Symbol.for('nodejs.util.inspect.custom')]: function (this: unknown[]): unknown[] {
    return [...this];
  },
};

/** Returns the tree behind the proxy of a long list, which is faster to read, or an ordinary array itself. */
export function sequenceOf(list: readonly unknown[]): Sequence {
  return (list as { readonly [treeKey]?: LongList })[treeKey] ?? list;
}

/** One version of a list, and the handler of its proxy. */
export class LongList implements Sequence, ProxyHandler<unknown[]> {
  readonly length: number;
  readonly #root: Node;
  /** The leaf that was read last, and the index of its first item. With it, a scan takes linear time. */
  #leaf = emptyLeaf;
  #start = 0;

  private constructor(nodes: readonly Node[]) {
    while (nodes.length > 1) nodes = nodesOf(nodes, false);
    this.#root = nodes[0] ?? emptyLeaf;
    this.length = this.#root.size;
  }

  /** Returns the proxy of a changed version. Each splice counts in the list that those before it have left. */
  static spliced(old: Sequence, splices: readonly Splice[]): unknown[] {
    let list = old instanceof LongList ? old : new LongList(nodesOf(old as readonly unknown[], true));
    for (const [start, count, items] of splices) {
      invariant(start >= 0 && start + count <= list.length, 'a splice lies within its list');
      list = new LongList(splicedNode(list.#root, start, start + count, items));
    }
    return new Proxy(Object.assign([], printing), list);
  }

  at(index: number): unknown {
    if (index >= this.length) return undefined;
    if (index < this.#start || index >= this.#start + this.#leaf.size) {
      [this.#leaf, this.#start] = [this.#root, 0];
      while (!this.#leaf.isLeaf)
        for (const child of this.#leaf.members as readonly Node[]) {
          this.#leaf = child;
          if (index < this.#start + child.size) break;
          this.#start += child.size;
        }
    }
    return this.#leaf.members[index - this.#start];
  }

  slice(start = 0, end: number = this.length): unknown[] {
    return Array.from({ length: end - start }, (_, i) => this.at(start + i));
  }

  get(target: unknown[], key: string | symbol): unknown {
    if (key === 'length') return this.length;
    const index = indexOf(key);
    return index === undefined ? (key === treeKey ? this : Reflect.get(target, key)) : this.at(index);
  }

  has(target: unknown[], key: string | symbol): boolean {
    return (indexOf(key) ?? Infinity) < this.length || key in target;
  }

  ownKeys(): string[] {
    return [...Array.from({ length: this.length }, (_, i) => String(i)), 'length'];
  }

  getOwnPropertyDescriptor(target: unknown[], key: string | symbol): PropertyDescriptor | undefined {
    const isItem = (indexOf(key) ?? Infinity) < this.length;
    if (!isItem && key !== 'length') return undefined;
    return { value: this.get(target, key), writable: true, enumerable: isItem, configurable: isItem };
  }

  /** Every assignment ends here, and so throws. */
  defineProperty(): boolean {
    return false;
  }
}

/** Returns the index that a key of a list stands for. */
export function indexOf(key: string | symbol): number | undefined {
  const index = typeof key === 'string' ? Number(key) >>> 0 : 0;
  return String(index) === key ? index : undefined;
}

/** Spreads members evenly over as few nodes as can hold them. */
function nodesOf(all: readonly unknown[], isLeaf: boolean): Node[] {
  const [nodes, perNode] = [[] as Node[], Math.ceil(all.length / Math.ceil(all.length / maxMembers))];
  for (let start = 0; start < all.length; start += perNode) {
    const members = all.slice(start, start + perNode);
    nodes.push({ isLeaf, members, size: isLeaf ? members.length : (members as Node[]).reduce((sum, { size }) => sum + size, 0) });
  }
  return nodes;
}

/** Returns the nodes that replace a node once `items` have replaced its items from `start` to `end`. */
function splicedNode({ isLeaf, members }: Node, start: number, end: number, items: readonly unknown[]): Node[] {
  if (isLeaf) return nodesOf(members.slice(0, start).concat(items, members.slice(end)), true);
  const children: Node[] = [];
  for (const child of members as readonly Node[]) {
    if (start > child.size || end < 0) append(children, child);
    else {
      for (const node of splicedNode(child, Math.max(start, 0), end, items)) append(children, node);
      items = [];
    }
    start -= child.size;
    end -= child.size;
  }
  return nodesOf(children, false);
}

/** Joins small neighbours, or scattered removals would leave a node for each item. */
function append(nodes: Node[], node: Node): void {
  const last = nodes.at(-1);
  if (last === undefined || last.members.length + node.members.length > maxMembers) nodes.push(node);
  else nodes.splice(-1, 1, ...nodesOf(last.members.concat(node.members), node.isLeaf));
}
