import { expect, test } from 'vitest';
import { addInflight, createInflight, isDiskStalled, resetInflight, releaseInflight, windowSpace } from '../src/index.ts';

test('the window counts messages and bytes, and opens by acknowledgement', () => {
  const inflight = createInflight(2);
  addInflight(inflight, 1, 60);
  expect(windowSpace(inflight, 100)).toBe(40);
  addInflight(inflight, 2, 10);
  expect(windowSpace(inflight, 100)).toBe(0);
  releaseInflight(inflight, 1);
  expect([inflight.bytes, windowSpace(inflight, 100)]).toEqual([10, 90]);
  resetInflight(inflight);
  expect(windowSpace(inflight, 0)).toBe(1);
});

test('a disk hangs when its oldest write takes five election timeouts', () => {
  expect(isDiskStalled({ now: 499, persistedAt: 0, writesInFlight: [{ since: 0 }] }, 100)).toBe(false);
  expect(isDiskStalled({ now: 500, persistedAt: 0, writesInFlight: [{ since: 0 }] }, 100)).toBe(true);
  expect(isDiskStalled({ now: 500, persistedAt: 0, writesInFlight: [] }, 100)).toBe(false);
});
