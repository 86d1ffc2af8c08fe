import { expect, test } from 'vitest';
import { faultCases, stepsOf } from '../../src/studies/faults/fault-cases.ts';
import { batchesOf } from '../../src/studies/faults/real/batches.ts';

function planOf(letter: string) {
  const fault = faultCases[letter === 'T' ? 'throttled-leader' : 'late-leader'] ?? expect.unreachable();
  return { letter, steps: stepsOf(fault, 3, 1000) };
}

test.each([
  ['three clusters run at a time', 'abcdefg', ['abc', 'def', 'g']],
  ['a cluster with a CPU limit runs alone', 'aTTbcdeT', ['a', 'T', 'T', 'bcd', 'e', 'T']],
  ['a study without real runs has no batch', '', []],
])('%s', (_, letters, expected) => {
  const plans = letters.split('').map(planOf);
  expect(batchesOf(plans).map((batch) => batch.map(({ letter }) => letter).join(''))).toEqual(expected);
});
