import { expect, test } from 'vitest';
import { protocolNames } from '../../src/protocols.ts';
import { subjectOf } from '../../src/subject.ts';

/** These seeds have membership changes and all scenarios. */
const seeds = Array.from({ length: 50 }, (_, i) => 5_000_100 + i);

test.each(protocolNames)(
  'quiescing members of %s survive the faults of 50 seeds',
  (protocol) => {
    const subject = subjectOf({ protocol, workload: 'kv', quiesce: true }, undefined);
    for (const seed of seeds) expect(subject.run(subject.planOf(seed, 10)).violations, `seed ${seed}`).toEqual([]);
  },
  600_000,
);
