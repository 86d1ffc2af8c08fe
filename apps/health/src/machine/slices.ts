/** Work whose cost grows with the state. It yields the number of records that it has handled, and may be paused there. */
export type Sliced<Result = void> = Generator<number, Result, void>;

/** Continues the work for about a millisecond. Returns true if it has ended. */
export function runSlice(work: Sliced): boolean {
  for (let records = 0; records < 256;) {
    const next = work.next();
    if (next.done === true) return true;
    records += next.value;
  }
  return false;
}

/** Sorts ever longer runs. Merging a few sorted runs takes few comparisons, so the last sort is short too. */
export function* sortInSlices<T>(all: Iterable<T>, compare?: (one: T, other: T) => number): Sliced<T[]> {
  const items = [...all];
  for (let width = 4096; width < items.length; width *= 4)
    for (let start = 0; start < items.length; start += width) {
      for (const [i, item] of items
        .slice(start, start + width)
        .sort(compare)
        .entries())
        items[start + i] = item;
      yield width;
    }
  return items.sort(compare);
}
