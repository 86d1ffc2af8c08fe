import { expect, test } from 'vitest';
import { sliceQuery, slicesOf } from '../src/backups/backup-frames.ts';

test('a wide page of small records is cut into full slices, without a loss or a repetition', () => {
  const { maxEntries } = sliceQuery({ start: '' } as never, '');
  const entries = Array.from({ length: 2 * maxEntries + 1 }, (_, i) => [`${i}`, { bytes: new Uint8Array(0) }]);
  const slices = [...slicesOf({ is: 'page', entries, next: undefined } as never)];
  expect(slices.map((slice) => slice.entries.length)).toEqual([maxEntries, maxEntries, 1]);
  expect(slices.flatMap((slice) => slice.entries)).toEqual(entries);
});
