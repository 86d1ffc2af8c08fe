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
