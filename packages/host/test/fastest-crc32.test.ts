import { randomBytes } from 'node:crypto';
import { createRequire } from 'node:module';
import { crc32 as portableCrc32 } from '@quorate/interface';
import { expect, test } from 'vitest';
import { fastestCrc32 } from '../src/node/fastest-crc32.ts';

const bytes = new Uint8Array(randomBytes(70_000));
const missing = (): never => {
  throw new Error('not built for this platform');
};

test.for([
  ['with', fastestCrc32()],
  ['without', fastestCrc32(missing)],
] as const)('%s the addon, checksums are those of the portable code, for views and seeds of all kinds', ([, crc32]) => {
  for (const length of [0, 1, 127, 128, 129, 1351, 65_537])
    for (const start of [0, 3])
      for (const seed of [0, 1, 0x7fff_ffff, 0x8000_0000, 0xffff_ffff]) {
        const view = bytes.subarray(start, start + length);
        expect(crc32(view, seed), `${length} bytes from ${start}, seed ${seed}`).toBe(portableCrc32(view, seed));
      }
});

test('long inputs go to the addon', () => {
  const { crc32 } = createRequire(import.meta.url)('@node-rs/crc32') as { crc32: typeof portableCrc32 };
  const lengths: number[] = [];
  const counted = fastestCrc32(() => ({
    crc32: (view: Uint8Array, seed: number) => (lengths.push(view.length), crc32(view, seed)),
  }));
  for (const length of [10, 1000]) counted(bytes.subarray(0, length), 0);
  expect(lengths).toEqual([1000]);
});
