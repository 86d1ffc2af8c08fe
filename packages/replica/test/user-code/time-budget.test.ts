import { expect, test } from 'vitest';
import { TimeBudget } from '../../src/user-code/time-budget.ts';
import type { WorkKind } from '../../src/user-code/time-budget.ts';

/** An event loop that runs queues of calls, and notes the calls of each iteration. */
function loop() {
  const state = { nowMs: 0, ready: [] as (() => void)[], calls: [] as string[], wakes: 0 };
  const budget = new TimeBudget({ monotonicMs: () => state.nowMs, endOfTurn: (run) => void state.ready.push(run) }, 2);
  function queue(name: string, kind: WorkKind, costMs: number, count: number) {
    const left = { count };
    const work = (): void => {
      if (left.count === 0 || !claim.begin()) return;
      do {
        state.nowMs += costMs;
        state.calls.push(name);
        left.count -= 1;
        if (left.count === 0) break;
      } while (state.nowMs < claim.untilMs);
      claim.end(left.count > 0);
    };
    const claim = budget.claim(kind, () => void ((state.wakes += 1), state.ready.push(work)));
    state.ready.push(work);
    return left;
  }
  function iterate(elsewhereMs = 0): string {
    for (const run of state.ready.splice(0)) run();
    state.nowMs += elsewhereMs;
    return state.calls.splice(0).join('');
  }
  function runAll(elsewhereMs = 0): string[] {
    const iterations: string[] = [];
    while (state.ready.length > 0) iterations.push(iterate(elsewhereMs));
    return iterations;
  }
  return { state, queue, iterate, runAll };
}

test('short calls of all kinds share an iteration, each kind for one slice', () => {
  const { queue, runAll } = loop();
  queue('a', 'apply', 1, 4);
  queue('r', 'reads', 1, 4);
  expect(runAll().filter(Boolean)).toEqual(['aarr', 'aarr']);
});

test('a long call has its iteration to itself, and the next one runs nothing', () => {
  const { queue, runAll } = loop();
  queue('a', 'apply', 40, 2);
  queue('r', 'reads', 40, 2);
  expect(runAll().join()).toMatch(/^a,,+r,,+[ar],,+[ar],*$/u);
});

test('a kind pays for a long call by waiting as long, but not for all of a pause', () => {
  for (const [longMs, others] of [
    [40, 40],
    [60_000, 502],
  ] as const) {
    const { queue, runAll } = loop();
    queue('a', 'apply', longMs, 2);
    queue('r', 'reads', 1, 1000);
    expect(runAll().join('').split('a')[1]?.length).toBeCloseTo(others, -1);
  }
});

test('slices grow to the time that the rest of the process takes, up to 50 ms together', () => {
  const longest = (elsewhereMs: number, kinds: WorkKind[]): number => {
    const { queue, runAll } = loop();
    for (const kind of kinds) queue('x', kind, 1, 200);
    return Math.max(...runAll(elsewhereMs).map(({ length }) => length));
  };
  expect([longest(0, ['apply']), longest(5, ['apply']), longest(500, ['apply']), longest(500, ['apply', 'reads'])]).toEqual([
    2, 5, 50, 50,
  ]);
});

test('the time of a busy program pays for a long call', () => {
  const { queue, runAll } = loop();
  queue('a', 'apply', 300, 2);
  queue('r', 'reads', 1, 500);
  expect(runAll(200).findLastIndex((calls) => calls.includes('a'))).toBeLessThan(5);
});

test('the claims of one kind take turns, and few are woken in vain', () => {
  const { state, queue, runAll } = loop();
  const names = Array.from({ length: 26 }, (_, i) => String.fromCodePoint(97 + i));
  for (const name of names) queue(name, 'prepare', 40, 2);
  const order = runAll().join('');
  expect(new Set(order.slice(0, 27)).size).toBe(26);
  expect([order.length, state.wakes]).toEqual([52, 51]);
});

test('more claims are admitted per round while their calls are short', () => {
  const { queue, runAll } = loop();
  queue('a', 'apply', 40, 1);
  for (let i = 0; i < 63; i++) queue('b', 'apply', 0, 1);
  expect(runAll().flatMap(({ length }) => length || [])).toEqual([1, 1, 2, 4, 8, 16, 32]);
});

test('a claim whose work has gone holds up no other', () => {
  const { queue, iterate, runAll } = loop();
  queue('a', 'apply', 40, 1);
  const gone = queue('b', 'apply', 1, 1);
  queue('c', 'apply', 1, 1);
  expect(iterate()).toBe('a');
  gone.count = 0;
  expect(runAll().join('')).toBe('c');
});
