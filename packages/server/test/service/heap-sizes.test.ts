import { expect, it } from 'vitest';
import { heapSizes } from '../../src/service/heap-sizes.ts';

const mib = 2 ** 20;
const v8Of = { 20: '11.3.244.8', 22: '12.4.254.21', 24: '13.6.233.17', 26: '14.6.202.34' };

// The limits are those that these releases of Node report.
it.each<[node: keyof typeof v8Of, memoryMib: number, flags: string, limitMib: number, oldMib: number, semiSpaceMib: number]>([
  [20, 16_384, '', 4144, 4096, 16],
  [20, 512, '', 259, 256, 1],
  [22, 1500, '', 774, 750, 8],
  [24, 16_384, '', 4288, 4096, 64],
  [24, 1024, '', 560, 512, 16],
  [24, 512, '', 259, 256, 1],
  [26, 16_384, '', 4192, 4096, 32],
  [26, 512, '', 268, 256, 4],
  [24, 16_384, '--max_old_space_size=256', 448, 256, 64],
  [24, 16_384, '--optimize-for-size --max-old-space-size=256', 259, 256, 1],
  [24, 24_100, '--max-old-space-size-percentage=1 --max-old-space-size=100', 433, 241, 64],
  [24, 1024, '--max-old-space-size-percentage 12.5', 176, 128, 16],
  [20, 16_384, '--max-semi-space-size=100', 4480, 4096, 128],
  [20, 16_384, '--max-heap-size=256', 256, 253, 1],
  [24, 16_384, '--max-heap-size=1024', 1024, 928, 32],
  [26, 16_384, '--max-heap-size=64', 64, 58, 2],
  [26, 16_384, '--max-heap-size=256', 256, 232, 8],
  [26, 16_384, '--max-heap-size=257', 257, 209, 16],
  [26, 16_384, '--max-heap-size=2048', 2048, 1952, 32],
  [24, 16_384, '--max-heap-size=512 --max-old-space-size=100', 868, 100, 256],
  // The program has removed its flag from NODE_OPTIONS, or replaced it for its children.
  [24, 16_384, '', 256, 64, 64],
  [24, 16_384, '--max-old-space-size=8192', 256, 64, 64],
])('Node %i with %i MiB and "%s" splits %i MiB', (node, memoryMib, nodeOptions, limitMib, oldMib, semiSpaceMib) => {
  expect(heapSizes({ heapSizeLimit: limitMib * mib, v8Version: v8Of[node], nodeOptions }, memoryMib * mib)).toEqual({
    oldBytes: oldMib * mib,
    semiSpaceBytes: semiSpaceMib * mib,
  });
});
