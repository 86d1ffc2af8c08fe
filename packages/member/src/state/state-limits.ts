// The limits of one object and one list of a state. They are checked before an entry is logged, and never when it is applied.

/**
 * V8 refuses an object its 8,388,608th key. Long before that, it blocks the event loop whenever it enlarges the object's hash table or lists
 * the keys. At this limit, a program's own listing takes half of the default election timeout.
 */
export const maxObjectKeys = 250_000;

/** V8 ends the process when a list grows beyond about 112 million items, and copies the whole list whenever it needs more room. */
export const maxListItems = 10_000_000;

/** Says that the object at a path, such as `state.byId`, would exceed its limit, and what to do. */
export function tooManyKeys(path: string, count: number, limit: number = maxObjectKeys): string {
  const spread = '(state.parts[crc32(String(key)) % 256] ??= {})[key] = value, with crc32 from node:zlib';
  return `${path} would have ${count} keys, but an object may have ${limit}. Delete keys, or add parts: {} to the state and spread them: ${spread}.`;
}

/** Like {@link tooManyKeys}, for a list. */
export function tooManyItems(path: string, count: number, limit: number = maxListItems): string {
  return `${path} would have ${count} items, but a list may have ${limit}. Remove items, or keep a list of shorter lists.`;
}
