import type { CallMeter } from '../../memory/call-meter.ts';
import { isContainer } from '../patches/store.ts';
import { draftBehind } from './draft.ts';

/** What an item takes in the collections below. */
const bytesPerItem = 160;

/**
 * Returns for each item of a new list the index of the old item that it comes from, or -1. No old object is named twice. A new object takes
 * the place of an old object that is gone, because it is often a changed copy.
 */
export function matchItems(old: readonly unknown[], items: readonly unknown[], meter: CallMeter): number[] {
  const wanted = items.map((item) => draftBehind(item)?.original ?? item);
  const shorter = Math.min(old.length, wanted.length);
  let [head, tail] = [0, 0];
  while (head < shorter && old[head] === wanted[head]) head += 1;
  while (head + tail < shorter && old.at(-1 - tail) === wanted.at(-1 - tail)) tail += 1;

  meter.borrow(bytesPerItem * (Math.max(old.length, wanted.length) - head - tail));
  // The unused indexes of each value between the common head and tail, the lowest last.
  const unused = new Map<unknown, number[]>();
  for (let i = old.length - tail - 1; i >= head; i--) if (unused.get(old[i])?.push(i) === undefined) unused.set(old[i], [i]);
  const staying = new Set(wanted.slice(head, wanted.length - tail));
  const isSameLength = old.length === wanted.length;
  let next = head;
  return wanted.map((value, i) => {
    if (i < head) return i;
    if (i >= wanted.length - tail) return i + old.length - wanted.length;
    if (!isContainer(value) && isSameLength && old[i] === value) return i;
    const isCopy = isContainer(value) && value === items[i] && isContainer(old[next]) && !staying.has(old[next]);
    const indexes = unused.get(isCopy ? old[next] : value) ?? [];
    while (indexes.length > 1 && (indexes.at(-1) as number) < next) indexes.pop();
    const index = indexes.pop() ?? -1;
    if (index >= 0) next = index + 1;
    return index;
  });
}
