import { expect, it } from 'vitest';
import type { Member } from '../../src/agent/member.ts';
import type { Call } from '../../src/consul/call.ts';
import { ReadQueue } from '../../src/consul/reads/read-queue.ts';

it('spreads slow reads over several turns, and skips those whose client has left', () => {
  let nowMs = 0;
  const turns: (() => void)[] = [];
  const host = { monotonicMs: () => nowMs, endOfTurn: (run: () => void) => turns.push(run) };
  const queue = new ReadQueue({ host, machine: { isMidCommand: false } } as unknown as Member);
  for (const isOver of [false, true, false, false, false, false])
    queue.add({ isOver, proceed: (_error, next) => next() } as Call, () => (nowMs += 3));
  const ends = [];
  for (const run of turns) ends.push((run(), nowMs));
  expect(ends).toEqual([6, 12, 15]);
});
