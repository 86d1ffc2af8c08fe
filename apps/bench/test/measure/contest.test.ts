import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { planCompare } from '../../src/studies/compare/compare-plan.ts';
import { runContest } from '../../src/measure/contest.ts';
import { shuffled } from '../../src/measure/shuffle.ts';
import { seededRandom } from '../../src/measure/statistics/random.ts';
import { quietRun, shortSettings } from '../fixtures/bench-run.ts';
import { builtInChoices } from '../fixtures/compare-choices.ts';

let directory = '';
beforeEach(() => (directory = mkdtempSync(join(tmpdir(), 'quorate-bench-test-'))));
afterEach(() => rmSync(directory, { recursive: true }));

it('reports failed rounds, and drops a system after the third', async () => {
  const run = quietRun(directory, shortSettings({ repeats: 10 }));
  const [planned] = planCompare(builtInChoices()).systems;
  if (planned === undefined) throw new Error('nothing is planned');
  await runContest(run, {
    id: 'put',
    text: 'put',
    workload: 'put',
    sizes: { keyBytes: 16, valueBytes: 64, keys: 1 },
    loop: { kind: 'closed', inFlight: 1 },
    contestants: [
      {
        ...planned,
        start: () => Promise.reject(new Error('no member came up')),
        connection: () => Promise.reject(new Error('there is no cluster')),
      },
    ],
  });
  expect(run.notMeasured).toEqual(
    [1, 2, 3].map((round) => ({ what: `raft · tcp, put, round ${round}`, why: 'no member came up' })),
  );
  expect(run.incomplete).toBe(true);
});

it('shuffles into every order with equal probability', () => {
  const random = seededRandom(3);
  const counts = new Map<string, number>();
  for (let round = 0; round < 6000; round++) {
    const order = shuffled(['a', 'b', 'c'], random).join('');
    counts.set(order, (counts.get(order) ?? 0) + 1);
  }
  expect([...counts.keys()].toSorted()).toEqual(['abc', 'acb', 'bac', 'bca', 'cab', 'cba']);
  for (const count of counts.values()) expect(Math.abs(count - 1000)).toBeLessThan(120);
});
