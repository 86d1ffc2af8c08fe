import { expect, it } from 'vitest';
import { heapSizes } from '../../src/service/heap-sizes.ts';

const mib = 2 ** 20;

// The limits are those that Node 26 reports.
it.each<[memoryMib: number, flags: string, limitMib: number, oldMib: number, semiSpaceMib: number]>([
  [16_384, '', 4192, 4096, 32],
  [512, '', 268, 256, 4],
  [16_384, '--max_old_space_size=256', 352, 256, 32],
  [16_384, '--optimize-for-size --max-old-space-size=256', 259, 256, 1],
  [24_100, '--max-old-space-size-percentage=1 --max-old-space-size=100', 337, 241, 32],
  [24_100, '--max-old-space-size-percentage 1.0', 337, 241, 32],
  [16_384, '--max-semi-space-size=100', 4480, 4096, 128],
  [16_384, '--max-heap-size=64', 64, 58, 2],
  [16_384, '--max-heap-size=256', 256, 232, 8],
  [16_384, '--max-heap-size=257', 257, 209, 16],
  [16_384, '--max-heap-size=2048', 2048, 1952, 32],
  [16_384, '--max-heap-size=512 --max-old-space-size=100', 868, 100, 256],
  // The program has removed its flag from NODE_OPTIONS, or replaced it for its children.
  [16_384, '', 160, 64, 32],
  [16_384, '--max-old-space-size=8192', 160, 64, 32],
])('Node with %i MiB and "%s" splits %i MiB', (memoryMib, nodeOptions, limitMib, oldMib, semiSpaceMib) => {
  expect(heapSizes({ heapSizeLimit: limitMib * mib, nodeOptions }, memoryMib * mib)).toEqual({
    oldBytes: oldMib * mib,
    semiSpaceBytes: semiSpaceMib * mib,
  });
});
