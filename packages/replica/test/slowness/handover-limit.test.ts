import { expect, test } from 'vitest';
import { HandoverLimit } from '../../src/slowness/handover-limit.ts';

const hourMs = 3_600_000;

/** Returns when a member that is slow from time 0 on hands over. */
function handoverMs(limit: HandoverLimit, inherited: number): number {
  let now = 0;
  while (!limit.allows('disk', now === 0 ? inherited : 0, now)) now += 60_000;
  return now;
}

test.each([
  [0, 0],
  [1, 0],
  [2, hourMs],
  [3, 4 * hourMs],
])('after a row of %i handovers, the next one comes after %i ms, and is announced for a minute', (inherited, atMs) => {
  const limit = new HandoverLimit();
  expect(handoverMs(limit, inherited)).toBe(atMs);
  expect([59_000, 60_000].map((ms) => limit.announced(false, atMs + ms))).toEqual([inherited + 1, 0]);
  expect(limit.announced(true, atMs)).toBe(0);
});

test('a member that stays announces the row, and starts over for another cause or after ten quiet minutes', () => {
  const staying = () => {
    const limit = new HandoverLimit();
    expect([limit.allows('disk', 2, 0), limit.announced(true, 0)]).toEqual([false, 2]);
    return limit;
  };
  expect(staying().allows('link', 0, 1000)).toBe(true);
  expect([599_000, 600_000].map((now) => staying().allows('disk', 0, now))).toEqual([false, true]);
});
