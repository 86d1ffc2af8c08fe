import { expect, test } from 'vitest';
import { ConsensusError, InvariantViolation } from '../src/index.ts';

// pack-check runs a member with two installed copies. These tests hold the brands, which all versions must share.
test.each([
  [ConsensusError, '@quorate/interface.ConsensusError'],
  [InvariantViolation, '@quorate/interface.InvariantViolation'],
])('%o accepts the errors of other copies, and nothing else', (type, brand) => {
  expect(Object.assign(new Error('other'), { [Symbol.for(brand)]: true }) instanceof type).toBe(true);
  const others: unknown[] = [Object.assign(new Error('named alike'), { name: type.name }), undefined, null, 'text'];
  expect(others.filter((other) => other instanceof type)).toEqual([]);
});

test('a subclass accepts only its own instances', () => {
  class Refusal extends ConsensusError {}
  const [own, plain] = [Refusal, ConsensusError].map((Type) => new Type('E_PERMISSION', 'no', 'not-applied'));
  expect([own instanceof Refusal, own instanceof ConsensusError, plain instanceof Refusal]).toEqual([true, true, false]);
  expect(own instanceof InvariantViolation).toBe(false);
});
