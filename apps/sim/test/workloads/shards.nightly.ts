import { expect, test } from 'vitest';
import { shardMarks } from '../../src/optional/nodes/cluster/node-marks.ts';
import { protocolNames } from '../../src/protocols.ts';
import { subjectOf } from '../../src/subject.ts';
import { plansWith } from '../fixtures/plans-with.ts';
import { allOfThemMs, seedRunner } from '../fixtures/seeds.ts';

const run = seedRunner();

/** Only a long run has room for a slow node. */
function runsWithSlowNode(protocol: string, seconds = 15) {
  const subject = subjectOf({ protocol, workload: 'shards' }, undefined);
  const plans = plansWith(
    (seed) => subject.planOf(seed, seconds),
    ({ actions }) => actions.some(({ slows }) => slows !== undefined),
    12,
  );
  return plans.map(({ seed }) => run({ protocol, workload: 'shards', seed, seconds }));
}

test(
  'spaces reach every situation that their checks are about',
  async () => {
    const answers = await Promise.all(
      protocolNames.flatMap((protocol) => [
        ...Array.from({ length: 100 }, (_, seed) => run({ protocol, workload: 'shards', seed, seconds: 3 })),
        ...runsWithSlowNode(protocol),
      ]),
    );
    expect(answers.flatMap(({ failures }) => failures)).toEqual([]);
    expect(shardMarks.filter((mark) => answers.every(({ marks }) => marks[mark] === 0))).toEqual([]);
  },
  protocolNames.length * allOfThemMs,
);
