import { maxDepth } from '../../plain-data.ts';
import { LongList, type Sequence, type Splice } from './long-list.ts';
import { isContainer, type Key, type ListChange, type Properties, type Store, type View } from './store.ts';

export type Path = readonly Key[];
/** Consecutive items or keys that stay. */
export type Run = [from: number, count: number];
export type Part = Run | [items: unknown[]];

/**
 * One step of a patch, as the log stores it. Its path counts in the state that the steps before it have left.
 *
 * - `s` sets a value, or deletes a property.
 * - `c` sets a copy of the value that was at `from` before the patch.
 * - `a` arranges a list from parts, or the keys of an object from runs. What no run names is removed.
 */
export type Write =
  | [kind: 's', path: Path, value?: unknown]
  | [kind: 'c', path: Path, from: Path]
  | [kind: 'a', path: Path, parts: Part[]];

/** A list of more parts is built anew if that is cheaper than a splice for each. */
const maxSplices = 16;
/** A splice of a long list costs as much as building a list of so many items. */
const itemsPerSplice = 64;
/** A splice that would move more items turns an array into a {@link LongList}. The state itself has no parent, and stays an array. */
const maxMovedItems = 2048;

/** Replaces each `c` with an `s`. It must be called before any of the writes is applied. */
export function withCopies(
  writes: readonly Write[],
  root: object,
  view: View,
  onCopy?: (copy: unknown) => void,
): readonly Write[] {
  return writes.map((write) => {
    if (write[0] !== 'c') return write;
    const copy = copyOf(find(root, write[2], write[2].length, view), write[1].length, view);
    onCopy?.(copy);
    return ['s', write[1], copy];
  });
}

/** Applies the result of {@link withCopies}, whose values become part of the state. Throws if a path leads nowhere. */
export function applyWrites(writes: readonly Write[], root: object, store: Store): void {
  for (const [kind, path, value] of writes) {
    const target = find(root, path, kind === 'a' ? path.length : path.length - 1, store);
    if (kind === 'a' && Array.isArray(target)) changeList(root, path, target, splicesOf(store.items(target), value, path), store);
    else if (kind === 'a') arrangeKeys(target, value as Run[], store);
    else setIn(root, path, target, value, store);
  }
}

/** Sets the value at `path`, whose parent is `owner`. */
function setIn(root: object, path: Path, owner: object, value: unknown, store: Store, change?: ListChange): void {
  const [key, items] = [path.at(-1) as Key, Array.isArray(owner) ? store.items(owner) : undefined];
  if (items instanceof LongList) replaceList(root, path.slice(0, -1), [items, [[key as number, 1, [value]]]], store, change);
  else store.set(owner, key, value, change);
}

function changeList(root: object, path: Path, list: unknown[], splices: readonly Splice[], store: Store): void {
  const old = store.items(list);
  const movesMany = ([start, count, items]: Splice): boolean =>
    count !== items.length && old.length - start - count > maxMovedItems;
  if (old instanceof LongList || (path.length > 0 && splices.some(movesMany))) replaceList(root, path, [old, splices], store);
  else for (const splice of splices) store.splice(list, ...splice);
}

/** Puts the next version of a long list at `path`. `cause` is the change of an inner long list, if that is why this one changes. */
function replaceList(root: object, path: Path, change: ListChange, store: Store, cause: ListChange = change): void {
  setIn(root, path, find(root, path, path.length - 1, store), LongList.spliced(...change), store, cause);
}

/** Returns a path as a program would write it. Keys may come from clients, and be of any length. */
export function pathText(path: Path): string {
  const text = path
    .map((key) => (/^[\p{L}_$][\p{L}\d_$]*$/u.test(String(key)) ? `.${key}` : `[${JSON.stringify(key)}]`))
    .join('');
  return `state${text.length > 200 ? `…${text.slice(-200)}` : text}`;
}

function find(root: object, path: Path, length: number, view: View): object {
  let found = root;
  for (let i = 0; i < length; i++) {
    const next = view.get(found, path[i] as Key);
    if (!isContainer(next)) throw new TypeError(`${pathText(path.slice(0, i + 1))} is missing`);
    found = next;
  }
  return found;
}

function copyOf(value: unknown, depth: number, view: View): unknown {
  if (!isContainer(value)) return value;
  if (depth >= maxDepth) throw new TypeError(`the state would be more than ${maxDepth} levels deep`);
  if (Array.isArray(value))
    return view
      .items(value)
      .slice()
      .map((item) => copyOf(item, depth + 1, view));
  const copy: Properties = {};
  for (const key of view.keys(value)) copy[key] = copyOf(view.get(value, key), depth + 1, view);
  return copy;
}

function isAscending(parts: readonly Part[]): boolean {
  let end = 0;
  for (const part of parts) {
    if (part.length === 1) continue;
    if (part[0] < end) return false;
    end = part[0] + part[1];
  }
  return true;
}

function checkRuns(parts: readonly Part[], length: number): void {
  for (const part of parts)
    if (part.length === 2 && part[0] + part[1] > length) throw new RangeError('a list or an object has too few members');
}

/** Returns the splices that arrange a list from parts. They begin at the back, so that none moves what a later one names. */
function splicesOf(old: Sequence, parts: readonly Part[], path: Path): Splice[] {
  checkRuns(parts, old.length);
  const isFew = parts.length <= maxSplices || (path.length > 0 && parts.length * itemsPerSplice < old.length);
  if (!isFew || !isAscending(parts))
    return [[0, old.length, parts.flatMap((part) => (part.length === 1 ? part[0] : old.slice(part[0], part[0] + part[1])))]];
  const splices: Splice[] = [];
  let [start, items] = [0, [] as unknown[]];
  for (const part of [...parts, [old.length, 0] as Run]) {
    if (part.length === 1) items = items.concat(part[0]);
    else {
      if (part[0] > start || items.length > 0) splices.push([start, part[0] - start, items]);
      [start, items] = [part[0] + part[1], []];
    }
  }
  return splices.toReversed();
}

function arrangeKeys(object: object, runs: readonly Run[], store: Store): void {
  const old = store.keys(object);
  checkRuns(runs, old.length);
  const kept = new Set(runs.flatMap(([from, count]) => old.slice(from, from + count)));
  for (const key of old) if (!kept.has(key)) store.set(object, key, undefined);
  if (isAscending(runs)) return;
  for (const key of kept) {
    const value = store.get(object, key);
    store.set(object, key, undefined);
    store.set(object, key, value);
  }
}
