import { expect, test } from 'vitest';
import { Meter } from '../../src/slowness/meter.ts';
import { Sampler } from '../../src/slowness/sampler.ts';
import { TimeBudget } from '../../src/user-code/time-budget.ts';

/** Returns the lag that counts against a member whose timers are all 40 ms late, each after a mutation of 100 ms. */
function ownLagMs(mutationEndsMs: number, cpuShare: number | undefined): number | undefined {
  let [nowMs, cpuMs] = [0, 0];
  let timer = { dueMs: 0, run: () => {} };
  let result: number | undefined;
  const host = {
    monotonicMs: () => nowMs,
    endOfTurn: () => {},
    at: (dueMs: number, run: () => void) => (timer = { dueMs, run }),
    ...(cpuShare !== undefined && { cpuMs: () => cpuMs }),
  };
  const [meter, budget] = [new Meter(), new TimeBudget(host, 1000)];
  meter.budgets.add(budget);
  const member = { alive: true, now: () => nowMs, meter, options: { host } };
  new Sampler(member as never, { sampled: () => {}, periodEnded: (loop) => (result = loop.ownLagMs) }).start();
  const claim = budget.claim('prepare', () => {});
  while (nowMs < 2000) {
    nowMs = timer.dueMs + mutationEndsMs - 100;
    claim.begin();
    [nowMs, cpuMs] = [nowMs + 100, cpuMs + 100 * (cpuShare ?? 0)];
    claim.end(false);
    budget.beginRound();
    nowMs = timer.dueMs + 40;
    timer.run();
  }
  return result;
}

test.each([
  ['explains the lag that it has caused', 40, 1, 0],
  ['does so on a host without a CPU clock', 40, undefined, 0],
  ['explains only the time after the timer was due', 10, 1, 30],
  ['explains nothing if it ended before', -5, 1, 40],
  ['explains little if it was mostly paused', 40, 0.25, 30],
])('a mutation %s', (_, endsMs, cpuShare, expected) => {
  expect(ownLagMs(endsMs, cpuShare)).toBe(expected);
});
