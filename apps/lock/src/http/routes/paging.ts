/** One page of a list. */
export interface Page<T> {
  readonly items: readonly T[];
  readonly more: boolean;
}

/** A znode's name can be as long as a request, so a full page could exceed the heap and V8's longest string. */
const maxPageLength = 4 * 1024 * 1024;

interface PageRules<T> {
  readonly wanted: (item: T) => boolean;
  readonly compare: (one: T, other: T) => number;
  /** The number of characters that an item adds to the page. */
  readonly lengthOf?: (item: T) => number;
}

/**
 * Returns the first `limit` items, in order, of those that pass `wanted`, or fewer if they are long. It sorts only a few pages' worth
 * at a time, because sorting all items would block the event loop.
 */
export function firstInOrder<T>(all: Iterable<T>, limit: number, { wanted, compare, lengthOf = () => 0 }: PageRules<T>): Page<T> {
  let kept: T[] = [];
  let last: T | undefined;
  let addedLength = 0;
  const sortAndCount = (): number => {
    kept.sort(compare);
    let count = 0;
    for (let length = 0; count < Math.min(limit, kept.length) && length < maxPageLength; count++)
      length += lengthOf(kept[count] as T);
    return count;
  };
  for (const item of all) {
    if ((last !== undefined && compare(item, last) >= 0) || !wanted(item)) continue;
    addedLength += lengthOf(item);
    if (kept.push(item) < 4 * (limit + 1) && addedLength < 4 * maxPageLength) continue;
    addedLength = 0;
    // Keep one item beyond the limit, to know whether there is another page.
    const count = sortAndCount();
    kept = kept.slice(0, count + 1);
    last = kept[count];
  }
  const count = sortAndCount();
  return { items: kept.slice(0, count), more: kept.length > count };
}
