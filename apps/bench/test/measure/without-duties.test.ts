import { kvStateMachine } from '@quorate/kv/state-machine';
import { lockStateMachine } from '@quorate/lock/state-machine';
import { expect, test } from 'vitest';
import { withoutDuties } from '../../src/systems/member/without-duties.ts';

test.each([
  ['kv', kvStateMachine],
  ['lock', lockStateMachine],
] as const)('the %s state machine restores a snapshot while its leader tasks are hidden', (_, create) => {
  const machine = withoutDuties(create());
  const [reader, sink] = [create().snapshot(), machine.restore()];
  for (let chunk = reader.next(4096); chunk !== undefined; chunk = reader.next(4096)) sink.write(chunk);
  expect(() => sink.finish()).not.toThrow();
  expect(typeof machine.duties).toBe('undefined');
});
