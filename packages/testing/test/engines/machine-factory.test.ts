import type { StateMachine } from '@quorate/interface';
import { expect, test } from 'vitest';
import { createFor } from '../../src/engines/machine-factory.ts';

const machine = (name: string, durable?: object) => ({ name, durable }) as StateMachine;

test('a factory gets the name only if it needs it', () => {
  expect(createFor((start?: unknown) => machine(typeof start), 'n1').name).toBe('undefined');
  expect(createFor(({ name }) => machine(name), 'n1').name).toBe('n1');
  expect(createFor((member?: { name: string }) => machine(member?.name ?? '', {}), 'n1').name).toBe('n1');
});
