import { expect, test } from 'vitest';
import { shardMarks } from '../../src/nodes/node-marks.ts';
import { protocolNames } from '../../src/protocols.ts';
import { allOfThemMs, seedRunner } from '../fixtures/seeds.ts';

const run = seedRunner();

test(
  'spaces reach every situation that their checks are about',
  async () => {
    const answers = await Promise.all(
      protocolNames.flatMap((protocol) =>
        Array.from({ length: 100 }, (_, seed) => run({ protocol, workload: 'shards', seed, seconds: 3 })),
      ),
    );
    expect(answers.flatMap(({ failures }) => failures)).toEqual([]);
    expect(shardMarks.filter((mark) => answers.every(({ marks }) => marks[mark] === 0))).toEqual([]);
  },
  protocolNames.length * allOfThemMs,
);
