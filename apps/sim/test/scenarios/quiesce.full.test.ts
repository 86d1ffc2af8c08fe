import { expect, test } from 'vitest';
import { protocolNames } from '../../src/protocols.ts';
import { subjectOf } from '../../src/subject.ts';

test.each(protocolNames)('members of %s quiesce in the idle gaps of a plan, and break no invariant', (protocol) => {
  const subject = subjectOf({ protocol, workload: 'kv', quiesce: true }, undefined);
  const { violations, marks } = subject.run(subject.planOf(2, 4));
  expect(violations).toEqual([]);
  expect(marks['group quiesced']).toBeGreaterThan(0);
  expect(marks['follower quiesced']).toBeGreaterThan(0);
});
