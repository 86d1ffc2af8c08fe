import { expect, test } from 'vitest';
import { ballot, heartbeat, Lone } from '../fixtures/lone.ts';

test('a member that has seen a higher ballot without promising it tells a leader that it will not follow', () => {
  const lone = new Lone();
  lone.hear(2, heartbeat('5.2'));
  lone.hear(3, heartbeat('4.3'));
  expect(lone.sent('nack').map(({ message }) => message)).toEqual([
    { kind: 'nack', ballot: ballot('4.3'), promised: ballot('5.2') },
  ]);
  lone.hear(3, heartbeat('5.3'));
  expect(lone.sent('heartbeat-response')).toHaveLength(1);
});
