import { expect, test } from 'vitest';
import { protocolNames } from '../../src/protocols.ts';
import { subjectOf } from '../../src/subject.ts';

test.each(protocolNames)('members of %s quiesce in the idle gaps of a plan, and break no invariant', (protocol) => {
  const subject = subjectOf({ protocol, workload: 'kv', quiesce: true }, undefined);
  const quiesces = (seed: number): boolean => {
    const { violations, marks } = subject.run(subject.planOf(seed, 4));
    expect(violations).toEqual([]);
    return marks['group quiesced'] > 0 && marks['follower quiesced'] > 0;
  };
  // The faults of a plan may leave no idle gap.
  expect([1, 2, 3, 4, 5, 6].some(quiesces)).toBe(true);
});
