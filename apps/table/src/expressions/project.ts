import { type Item, newItem, type Value } from '../values/value.ts';
import { addPath, byIndex, childOf, newPathTree, type PathTree } from './paths.ts';
import type { Path } from './syntax.ts';

/** Returns the parts of an item that the paths lead to. Lists close their gaps, and paths that lead nowhere leave no trace. */
export function project(item: Item, paths: readonly Path[]): Item {
  const tree = newPathTree();
  for (const path of paths) addPath(tree, path);
  return projectMap({ M: item }, tree) ?? newItem();
}

function projectMap(map: Value, tree: PathTree): Item | undefined {
  let result: Record<string, Value> | undefined;
  for (const [name, child] of tree.children) {
    const value = projectValue(childOf(map, name), child);
    if (value !== undefined) (result ??= newItem())[name] = value;
  }
  return result;
}

function projectValue(value: Value | undefined, tree: PathTree): Value | undefined {
  if (value === undefined || tree.isEnd) return value;
  if ('L' in value) {
    const elements = byIndex(tree).flatMap(([index, child]) => projectValue(value.L[index], child) ?? []);
    return elements.length > 0 ? { L: elements } : undefined;
  }
  const map = projectMap(value, tree);
  return map && { M: map };
}
