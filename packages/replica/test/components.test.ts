import { expect, test } from 'vitest';
import { Components } from '../src/components.ts';

test('the deadlines of the control plane are kept apart from those of every turn', () => {
  const waiting = { isWaiting: false };
  const components = new Components([
    { nextDeadlineMs: (now) => now + 5 },
    { nextDeadlineMs: () => 30 },
    undefined,
    { controlDeadlineMs: 7 },
    { controlDeadlineMs: 9 },
    waiting,
  ]);
  expect([components.nextDeadlineMs(10), components.controlDeadlineMs, components.isWaiting]).toEqual([15, 7, false]);
  waiting.isWaiting = true;
  expect([components.nextDeadlineMs(50), components.isWaiting]).toEqual([30, true]);
});

test('all components stop before any caller is told', () => {
  const calls: string[] = [];
  new Components([{ giveUpAll: (how) => void calls.push(how) }, { stop: () => void calls.push('stop') }]).end('failed');
  expect(calls).toEqual(['stop', 'failed']);
});
