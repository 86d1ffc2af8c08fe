import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { runGroups } from '../../src/studies/groups/run-groups.ts';
import { quietRun } from '../fixtures/bench-run.ts';
import { useBundledChildren } from '../fixtures/bundled-children.ts';

let directory = '';
beforeEach(() => (directory = mkdtempSync(join(tmpdir(), 'quorate-bench-test-'))));
afterEach(() => rmSync(directory, { recursive: true }));

const plan = { groups: 6, busyGroups: 2, virtualGroups: 4, rounds: 1, sliceMs: 50, settleMs: 0, inFlight: 4, commandBytes: 16 };

it('measures nodes against plain members, kills a node, and leaves no files', async () => {
  useBundledChildren();
  const run = quietRun(directory);
  await runGroups(run, { protocols: ['zab'], parts: ['processes'], plan });
  expect([run.notMeasured, readdirSync(directory)]).toEqual([[], []]);
  const { idle = [], single = [], busy = [], footprints = {}, kill } = run.manyGroups?.processes[0] ?? {};
  expect(idle).toMatchObject([{ nodes: { writes: 0 }, members: { writes: 0 } }]);
  const loaded = [...single, ...busy].flatMap(({ nodes, members }) => [nodes, members]);
  expect(loaded.map(({ writes, syncs, cpuSeconds }) => Math.min(writes, syncs, cpuSeconds) > 0)).toEqual([
    true,
    true,
    true,
    true,
  ]);
  expect(footprints.manyMembers?.openFiles).toBeGreaterThan(footprints.oneMember?.openFiles ?? Infinity);
  expect(kill?.lastMs).toBeGreaterThan(0);
}, 120_000);

it('measures regions and a fourth node in virtual time', async () => {
  const warn = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warn.mockRestore());
  const run = quietRun(directory);
  await runGroups(run, { protocols: ['raft'], parts: ['regions'], plan });
  expect(run.notMeasured).toEqual([]);
  expect(warn).not.toHaveBeenCalled();
  const { latencies = [], silence, growth } = run.manyGroups?.regions[0] ?? {};
  expect(latencies).toHaveLength(9);
  for (const { expectedMs, firstMs, medianMs } of latencies)
    for (const ms of [firstMs, medianMs]) expect(ms / expectedMs).toBeCloseTo(1, 1);
  expect(silence?.led).toBe(2);
  expect(silence?.lastMs).toBeGreaterThan(1000);
  expect(silence?.lastMs).toBeLessThan(1500 + 3 * 137);
  expect(growth).toMatchObject({ replicaShare: 0.25, leaderShare: 0.25, failed: 0 });
}, 60_000);
