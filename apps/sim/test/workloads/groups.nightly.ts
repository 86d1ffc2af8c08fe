import { expect, test } from 'vitest';
import { nodeMarks } from '../../src/optional/nodes/cluster/node-marks.ts';
import { protocolNames } from '../../src/protocols.ts';
import { allOfThemMs, seedRunner } from '../fixtures/seeds.ts';

const run = seedRunner();

test.each(protocolNames)(
  'nodes under %s reach every situation that their checks are about',
  async (protocol) => {
    const answers = await Promise.all(
      Array.from({ length: 100 }, (_, seed) => run({ protocol, workload: 'groups', seed, seconds: 8 })),
    );
    expect(answers.flatMap(({ failures }) => failures)).toEqual([]);
    expect(nodeMarks.filter((mark) => answers.every(({ marks }) => marks[mark] === 0))).toEqual([]);
  },
  // The threads of the other workload's file share the processors.
  2 * allOfThemMs,
);
