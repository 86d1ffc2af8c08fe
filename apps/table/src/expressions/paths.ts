import type { Item, Value } from '../values/value.ts';
import type { Path } from './syntax.ts';

/** Returns what is at one step below a value, if anything. */
export function childOf(parent: Value, step: string | number): Value | undefined {
  if (typeof step === 'number') return 'L' in parent ? parent.L[step] : undefined;
  return 'M' in parent ? parent.M[step] : undefined;
}

/** Returns the value at a path, if there is one. The empty path leads to the item, as a map. */
export function valueAt(item: Item, path: Path): Value | undefined {
  let value: Value | undefined = { M: item };
  for (const step of path) value &&= childOf(value, step);
  return value;
}

/** Paths with their common beginnings merged, so that each map and list on the way is visited once. */
export interface PathTree {
  readonly children: Map<string | number, PathTree>;
  /** The first path that led here. */
  readonly path: Path;
  /** Whether a path ends here. */
  isEnd: boolean;
  /** What an update leaves where a path ends. */
  value: Value | undefined;
}

export function newPathTree(path: Path = []): PathTree {
  return { children: new Map(), path, isEnd: false, value: undefined };
}

export function addPath(tree: PathTree, path: Path, value?: Value): void {
  let node = tree;
  for (const step of path) {
    const child = node.children.get(step) ?? newPathTree(path);
    node.children.set(step, child);
    node = child;
  }
  node.isEnd = true;
  node.value = value;
}

/** Returns a path in the tree that cannot be used together with this one, and why. */
export function findClash(tree: PathTree, path: Path): { kind: 'overlap' | 'conflict'; path: Path } | undefined {
  let node = tree;
  for (const step of path) {
    const child = node.children.get(step);
    if (child === undefined) {
      const [sibling] = node.children;
      return sibling && typeof sibling[0] !== typeof step ? { kind: 'conflict', path: sibling[1].path } : undefined;
    }
    node = child;
    if (node.isEnd) break;
  }
  return { kind: 'overlap', path: node.path };
}

/** Returns the children of a node that stands for a list, by ascending index. */
export function byIndex(tree: PathTree): [number, PathTree][] {
  return [...tree.children]
    .filter((entry): entry is [number, PathTree] => typeof entry[0] === 'number')
    .sort((a, b) => a[0] - b[0]);
}
