import { ownSize, plainSize, slotSize } from '../memory/plain-size.ts';
import { isContainer } from '../mutations/patches/store.ts';
import { maxDepth } from '../plain-data.ts';
import { maxListItems, maxObjectKeys, tooManyItems, tooManyKeys } from '../state-limits.ts';
import { type KeysOf, pathAt, type Steps, walk } from './walk.ts';

/** A snapshot holds each text within one line. JSON may need six characters for one, and V8's longest string has just under 2 ** 29. */
const maxTextLength = 2 ** 26;

/** The largest object, list or text of a state. */
interface Largest {
  readonly count: number;
  readonly path: string;
}

/** How large a state is. `keys`, `items` and `text` are present only beyond their limits. */
export interface Extent {
  /** Its `plainSize`. */
  bytes: number;
  /** The number of its values, or 0 if it is too deep or contains itself. */
  values: number;
  keys?: Largest;
  items?: Largest;
  text?: Largest;
}

/** Measures a state. It ends beyond `maxBytes`, because V8 joins the pieces of each text that is measured, which takes memory. */
export function* extentOf(state: object, keysOf: KeysOf, maxBytes: number = Infinity): Steps<Extent> {
  const extent: Extent = { bytes: -slotSize([], ''), values: 0 };
  let isEndless = false;
  yield* walk(state, true, keysOf, (value, key, level, levels) => {
    const { owner, keys, length, next } = level;
    if (isEndless || extent.bytes > maxBytes) return void (level.next = length);
    const kind = keys === undefined ? 'items' : 'keys';
    if (next === 1 && length > (extent[kind]?.count ?? (keys === undefined ? maxListItems : maxObjectKeys)))
      extent[kind] = { count: length, path: pathAt(levels.slice(0, -1)) };
    if (typeof value === 'string' && value.length > (extent.text?.count ?? maxTextLength))
      extent.text = { count: value.length, path: pathAt(levels) };
    const leastBytes = ownSize(value);
    extent.values += 1;
    extent.bytes +=
      slotSize(owner, key as string) + (isContainer(value) || leastBytes > maxBytes ? leastBytes : plainSize(value));
    isEndless = isContainer(value) && (levels.length > maxDepth || levels.some((level) => level.owner === value));
    return (isContainer(value) && !isEndless) || undefined;
  });
  return isEndless ? { ...extent, values: 0 } : extent;
}

/** Describes a part that has grown beyond its limit. A state that was beyond a limit before may stay as far beyond it. */
export function oversizedPart(before: Extent, { keys, items, text }: Extent): string | undefined {
  if (keys !== undefined && keys.count > (before.keys?.count ?? 0)) return tooManyKeys(keys.path, keys.count);
  if (items !== undefined && items.count > (before.items?.count ?? 0)) return tooManyItems(items.path, items.count);
  if (text === undefined || text.count <= (before.text?.count ?? 0)) return undefined;
  return `${text.path} would have ${text.count} characters, but a text may have ${maxTextLength}. Keep a list of shorter texts.`;
}
