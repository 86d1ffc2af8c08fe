/** Anything that happened at a virtual time. */
export interface Timed {
  readonly atMs: number;
}

/** Returns how many items of a list, which is ordered by time, happened at or before `atMs`. */
export function countUntil(items: readonly Timed[], atMs: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((items[middle] as Timed).atMs <= atMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the last item that happened at or before `atMs`. */
export function latest<T extends Timed>(items: readonly T[], atMs: number): T | undefined {
  return items[countUntil(items, atMs) - 1];
}

/** Removes the items before `atMs`, except for the last one, which still applies then. */
export function dropBefore(items: Timed[], atMs: number): void {
  items.splice(0, Math.max(countUntil(items, atMs) - 1, 0));
}
