import { maxDepth } from '../../plain-data.ts';
import { isContainer, type Key, type Properties, type Store, type View } from './store.ts';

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

/** Each splice may move the whole list, so a list of more parts is built anew. */
const maxSplices = 16;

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
    if (kind !== 'a') store.set(target, path.at(-1) as Key, value);
    else if (Array.isArray(target)) arrangeList(target, value, store);
    else arrangeKeys(target, value as Run[], store);
  }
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
  if (Array.isArray(value)) return view.items(value).map((item) => copyOf(item, depth + 1, view));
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

function arrangeList(list: unknown[], parts: readonly Part[], store: Store): void {
  const old = store.items(list);
  let end = old.length;
  checkRuns(parts, end);
  if (parts.length > maxSplices || !isAscending(parts)) {
    const items = parts.flatMap((part) => (part.length === 1 ? part[0] : old.slice(part[0], part[0] + part[1])));
    return store.splice(list, 0, end, items);
  }
  // From the back, no splice moves what an earlier run names.
  for (const part of parts.toReversed()) {
    if (part.length === 1) store.splice(list, end, 0, part[0]);
    else {
      const [from, count] = part;
      if (from + count < end) store.splice(list, from + count, end - from - count, []);
      end = from;
    }
  }
  if (end > 0) store.splice(list, 0, end, []);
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
