import type { ReplicaObserver } from '@quorate/replica';
import { TimeBudget } from '@quorate/replica/internal';
import { expect, test, vi } from 'vitest';
import { watchBank } from '../../src/workloads/mutations/program/watch-bank.ts';

test.each([
  ['payments in order', ['pay 1', 'pay 2'], undefined],
  ['a gap that a snapshot explains', ['pay 1', 'restore 5', 'pay 6'], undefined],
  ['a snapshot that is not reported', ['pay 1', 'skip 5', 'pay 6'], 'announced revision 6 after 1'],
  ['a missing event', ['pay 1', 'pay 3'], 'announced revision 3 after 1'],
  ['an event that is repeated after a snapshot', ['pay 1', 'restore 1', 'pay 1'], 'announced revision 1 after 1'],
  ['a silent change', ['pay 1', 'change 2'], 'went from revision 1 to 2 without waking its watchers'],
])('the check of watchers judges %s', (_, steps, problem) => {
  const [observe, at, violate] = [
    vi.fn<(observer: ReplicaObserver) => void>(),
    vi.fn<(ms: number, run: () => void) => void>(),
    vi.fn<() => void>(),
  ];
  const bank = { revision: 0 };
  const userTime = { budget: new TimeBudget({ monotonicMs: () => 0, endOfTurn: () => undefined }, 2) };
  watchBank({
    scene: { world: { ledger: { violate } } },
    record: { id: 1 },
    host: { at, monotonicMs: () => 0 },
    replica: { hooks: { observe, confirm: () => undefined, servePolls: () => false }, parts: { member: { userTime } } },
    machine: { state: () => bank },
    count: () => undefined,
  } as never);
  const [observer] = observe.mock.lastCall ?? expect.unreachable();
  for (const [i, step] of steps.entries()) {
    const [what, revision] = step.split(' ');
    bank.revision = Number(revision);
    if (what === 'pay') {
      const [events, stamp] = [[{ json: JSON.stringify(bank) }], { index: i + 1 } as never];
      observer.applied(events, stamp, false);
      for (const listener of observer.listeners ?? []) listener(events, stamp);
    }
    if (what === 'restore' || what === 'skip') observer.restored(i + 1, false);
    if (what === 'restore') for (const { onGap } of observer.listeners ?? []) onGap?.(new Error('a gap') as never);
    at.mock.lastCall?.[1]();
  }
  expect(violate.mock.calls).toEqual(problem === undefined ? [] : [['true-watches', `member 1 ${problem}`]]);
});
