import { expect, test } from 'vitest';
import { newCounters } from '../src/replica-status.ts';
import { TurnTimer } from '../src/turn-timer.ts';

test('a deadline that had passed when it was set is no sign of a blocked event loop', () => {
  const counters = newCounters();
  const host = { at: (_atMs: number, run: () => void) => run() };
  const member = { alive: true, counters, options: { host }, now: () => 9001, request: () => undefined, log: () => undefined };
  new TurnTimer(member as never).arm(1000, 9000);
  expect(counters).toMatchObject({ lateTurns: 0, worstLatenessMs: 1 });
});

/** Returns the lines that a member logs if its timer fires at these times, each so many milliseconds late. */
function warnings(firings: readonly (readonly [atMs: number, lateMs: number])[]): { lines: string[]; lateTurns: number } {
  const [counters, lines] = [newCounters(), [] as string[]];
  let nowMs = 0;
  const host = { at: (_atMs: number, run: () => void) => run() };
  const emit = ({ text }: { text: string }): unknown => lines.push(text);
  const timer = new TurnTimer({ alive: true, counters, options: { host }, now: () => nowMs, request() {}, emit } as never);
  for (const [atMs, lateMs] of firings) {
    nowMs = atMs;
    timer.arm(atMs - lateMs, atMs - lateMs);
  }
  return { lines, lateTurns: counters.lateTurns };
}

test('a loop that is often blocked is logged every ten seconds, with a count of the rest', () => {
  const firings = Array.from({ length: 81 }, (_, i) => [250 * (i + 1), i === 5 ? 180 : 150] as const);
  expect(warnings(firings)).toEqual({
    lateTurns: 81,
    lines: [
      'a timer fired 150 ms late: the event loop was blocked',
      'a timer fired 150 ms late: the event loop was blocked. Since the last warning, 39 more were up to 180 ms late',
      'a timer fired 150 ms late: the event loop was blocked. Since the last warning, 39 more were up to 150 ms late',
    ],
  });
});

test('a block of a second or more is never left out, because it can cause an election', () => {
  const { lines } = warnings([
    [1000, 900],
    [2000, 999],
    [3000, 1000],
    [4000, 1000],
  ]);
  expect(lines.map((line) => /\d+/u.exec(line)?.[0])).toEqual(['900', '1000', '1000']);
});
