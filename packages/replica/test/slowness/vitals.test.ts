import { expect, test } from 'vitest';
import { decodeVitals, encodeVitals } from '../../src/slowness/vitals.ts';

const vitals = {
  delays: { 'event-loop': 1.5, disk: Number.NaN, link: 200 },
  verdict: { cause: 'link', delayMs: 201, othersMs: 2 },
  handovers: 1,
  linkedVoters: 3,
  clockOffsetMs: -5000,
} as const;

test('vitals keep their order on the wire, and may be followed by more', () => {
  const bytes = encodeVitals(vitals, 7);
  expect([...new Float64Array(bytes.buffer)]).toEqual([1.5, Number.NaN, 200, 2, 201, 2, 1, 3, -5000, 7]);
  expect(decodeVitals(Uint8Array.of(9, ...bytes, 9).subarray(1))).toEqual({ ...vitals, wallMs: 7 });
  expect(decodeVitals(encodeVitals({ ...vitals, verdict: undefined }, 7))?.verdict).toBeUndefined();
  expect(decodeVitals(bytes.subarray(1))).toBeUndefined();
});

test('distances follow the fixed fields, and may be followed by more', () => {
  const distancesMs = new Map([[2 ** 47, 70]]);
  const bytes = encodeVitals({ ...vitals, distancesMs }, 7);
  expect([...new Float64Array(bytes.buffer, 80)]).toEqual([1, 2 ** 47, 70]);
  expect(decodeVitals(Uint8Array.of(...bytes, ...bytes))?.distancesMs).toEqual(distancesMs);
  expect(decodeVitals(bytes.subarray(0, -1))?.distancesMs).toBeUndefined();
});
