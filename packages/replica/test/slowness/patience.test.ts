import { expect, test } from 'vitest';
import { Patience } from '../../src/slowness/patience.ts';

const [minuteMs, hourMs] = [60_000, 3_600_000];

/** Returns how long a leader waits that is slow from `fromMs` on. */
function waitMs(patience: Patience, fromMs: number): number {
  let now = fromMs;
  while (!patience.isOver(now)) now += minuteMs;
  return now - fromMs;
}

test.each([
  [1, 7000, 0],
  [2, 7000, hourMs],
  [2, 10 * minuteMs, 2 * minuteMs],
  [2, 24 * hourMs, 2 * minuteMs],
  [2, 26 * hourMs, 0],
  [3, 10 * minuteMs, 4 * hourMs],
])('after %i needless handovers, a leader that is slow %i ms later waits %i ms', (needless, laterMs, expected) => {
  const patience = new Patience();
  patience.note(needless, 0);
  expect(waitMs(patience, laterMs)).toBe(expected);
});

test.each([
  [4000, 1, 2 * minuteMs],
  [30_000, 0.5, 0],
  [70_000, 0, 0],
])(
  'a member that recovers %i ms after its handover announces %d, and itself waits %i ms next time',
  (afterMs, count, expected) => {
    const patience = new Patience();
    patience.handsOver(0);
    patience.recovered(afterMs, false);
    expect(patience.announced).toBe(count);
    patience.recovered(afterMs + 10_000, true);
    expect([patience.announced, waitMs(patience, hourMs)]).toEqual([0, expected]);
  },
);

test('a leader that waits announces why, and waits anew for each spell of slowness', () => {
  const patience = new Patience();
  patience.note(2, 0);
  expect([patience.isOver(hourMs), patience.announced]).toEqual([false, 2]);
  patience.recovered(hourMs + 30_000, true);
  expect(waitMs(patience, 2 * hourMs)).toBe(2 * minuteMs);
});
