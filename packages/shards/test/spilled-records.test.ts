import { expect, test } from 'vitest';
import { RecordSorter } from '../src/salvage/spilled-records.ts';

const keyAt = (i: number): string => String(i).padStart(5, '0');

test('records are sorted through several levels of runs, and any range of them is read from its own blocks', () => {
  let [reads, blocks] = [0, 0];
  const spill = (bytes: Uint8Array) => {
    blocks += 1;
    return () => {
      reads += 1;
      return bytes;
    };
  };
  const count = 2200;
  const sorter = new RecordSorter(spill, 1000);
  for (let i = 0; i < count; i++) sorter.add(keyAt((i * 7) % count), 1 + ((i * 7) % count), new Uint8Array(400));
  expect(blocks).toBeGreaterThan(count / 2);
  const records = sorter.finish();
  const all = Array.from({ length: count }, (_, i) => [keyAt(i), i + 1]);
  const read = (range?: { start: string; end: string }) => [...records(range)].map(([key, { version }]) => [key, version]);
  expect(read()).toEqual(all.toReversed());
  for (let i = 0; i < count; i += 40) {
    reads = 0;
    expect(read({ start: keyAt(i), end: keyAt(i + 40) })).toEqual(all.slice(i, i + 40).toReversed());
    expect(reads).toBeLessThanOrEqual(2);
  }
});
