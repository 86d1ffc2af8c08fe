import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { planCompare } from '../../src/studies/compare/compare-plan.ts';
import { runMatrix } from '../../src/studies/compare/run-matrix.ts';
import { quietRun, shortSettings } from '../fixtures/bench-run.ts';
import { builtInChoices } from '../fixtures/compare-choices.ts';

test('members in one process are warmed up by a number of writes, measured, killed and restarted', async () => {
  const warmUp = { windowSeconds: 0.05, windows: 5, slopeLimit: 0, mostSeconds: 60, operations: 200 };
  const run = quietRun(tmpdir(), shortSettings({ repeats: 1, slices: 2, warmUp, electionTimeoutMs: 1000 }));
  const plan = planCompare(builtInChoices({ transports: ['memory'] }));
  await runMatrix(run, { plan, sizes: { keys: 10, keyBytes: 16, valueBytes: 16 }, inFlight: 4, hangMs: 60_000 });
  expect(run.notMeasured).toEqual([]);
  expect(run.cells).toMatchObject([
    { repeats: [{ steady: true }, { survivedKill: true }], cost: { cpuSeconds: [{ role: 'load' }] } },
  ]);
}, 180_000);
