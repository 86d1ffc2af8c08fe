import { expect, it } from 'vitest';
import { memberLimits } from '../../src/service/member-limits.ts';

const mib = 2 ** 20;
const inFlightBytes = (memoryMib: number, maxRequestBytes = 1.5 * mib): number | undefined =>
  memberLimits({ maxRequestBytes }, 0, { totalBytes: memoryMib * mib, heapBytes: mib }).inFlightBytes;

it('bounds the commands in flight by the memory, but lets the largest pass', () => {
  expect([inFlightBytes(2048), inFlightBytes(256), inFlightBytes(256, 10 * mib)]).toEqual([undefined, 8 * mib, 21 * mib]);
});
