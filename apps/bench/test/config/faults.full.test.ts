import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { BenchRun } from '../../src/measure/bench-run.ts';
import { quietRun, shortSettings } from '../fixtures/bench-run.ts';
import { runConfig } from '../fixtures/run-config.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-bench-test-'));
  mkdirSync(join(folder, 'data'));
  vi.stubEnv('PID_FILE', join(folder, 'pids'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

/** True if the process exists. A killed orphan stays a zombie if the machine's first process does not reap it. */
function isRunning(pid: string): boolean {
  try {
    process.kill(Number(pid), 0);
    return process.platform !== 'linux' || !/\) Z /u.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

async function measured(config: string, { hangMs = 60_000, members = 3, slices = 1, loadSteps = 0 } = {}): Promise<BenchRun> {
  const run = quietRun(join(folder, 'data'), shortSettings({ repeats: 1, loadSteps, members, slices }));
  await runConfig(run, config, hangMs);
  expect(run.incomplete).toBe(true);
  expect(readdirSync(join(folder, 'data'))).toEqual([]);
  const pids = readFileSync(join(folder, 'pids'), 'utf8').trim().split('\n');
  expect(pids.length).toBeGreaterThan(4);
  await expect.poll(() => pids.filter(isRunning)).toEqual([]);
  return run;
}

function faultsOf({ notMeasured }: BenchRun): Record<string, string> {
  return Object.fromEntries(
    notMeasured.flatMap(({ fault, why }) => (fault ? [[fault.name, `${fault.of} ${fault.kind}: ${why}`]] : [])),
  );
}

const like = (pattern: RegExp): string => expect.stringMatching(pattern) as string;
const cellsOf = ({ cells }: BenchRun) =>
  cells.map(({ system, repeats }) => [system.name, system.durability, repeats.at(-1)?.survivedKill]);

it('reports parts that throw or lose writes, and measures the others', async () => {
  const run = await measured('local-faults', { members: 1, loadSteps: 2 });
  expect(faultsOf(run)).toEqual({
    'at import': like(/^system threw: at the start, creating the storage failed: .*Cannot find module .*absent\.mjs/u),
    'at start': like(/^system threw: at the start, creating the transport failed: Error: injected \(faulty-parts\.mjs:\d+\)/u),
    'under load': like(/^system threw: under load, member n\d .*injected.*faulty-parts\.mjs/u),
    forgetful: like(/^system lost-writes: .* (\d+) of \1 acknowledged writes were missing.*durable: false/u),
  });
  expect(cellsOf(run)).toEqual([['honest', 'memory', undefined]]);
  expect(run.loadCurves?.map(({ system }) => system.name)).toEqual(['honest']);
  const capacity = run.cells[0]?.operationsPerSecond.median ?? 0;
  const points = run.loadCurves?.[0]?.points ?? [];
  expect(points.map(({ offeredPerSecond }) => offeredPerSecond)).toEqual([Math.round(capacity / 2), Math.round(capacity)]);
}, 240_000);

it('reports parts that lose messages or the last writes of a cluster, and measures the cluster beside them', async () => {
  const run = await measured('faults', { slices: 2 });
  expect(faultsOf(run)).toEqual({
    'flaky codec': like(/^system threw: under load, member n\d could not decode \d+ messages/u),
    'writes late': like(/^system lost-writes: .* \d+ of \d+ acknowledged writes were missing/u),
  });
  expect(cellsOf(run)).toEqual([['pigeons', 'synced', true]]);
}, 240_000);

it('reports parts that hang, even on one member only', async () => {
  const run = await measured('hangs', { hangMs: 2000 });
  expect(faultsOf(run)).toEqual({
    'never starts': like(/^system hung: at the start, .*creating the storage/u),
    blocks: like(/^system hung: under load, member n\d did not respond for 2 s/u),
    stalls: like(/^system hung: under load, member n2 made no progress/u),
  });
  expect(run.cells).toEqual([]);
}, 120_000);

it('blames a workload for its own faults, and keeps the figures of the system', async () => {
  const run = await measured('faulty-workloads', { members: 1 });
  expect(faultsOf(run)).toEqual({
    apply: like(/^workload threw: .*apply of counter threw Error: injected/u),
    prepare: like(/^workload threw: .*injected/u),
    command: like(/^workload threw: .*creating a command failed: Error: injected/u),
    machine: like(/^workload threw: .*E_STATE_MACHINE/u),
    refused: like(/^workload threw: .*a mutation of dice failed.*injected/u),
  });
  expect(run.cells.map(({ workload }) => workload.name)).toEqual(['counter', 'dice']);
  const { calls: [roll] = [], latency } = run.cells[1] ?? expect.unreachable();
  expect(roll).toMatchObject({ type: 'roll', count: latency.count, p50Ms: latency.p50Ms });
  // Every second call is refused. Up to 64 calls are in flight at either end of the measurement.
  expect(Math.abs((roll?.refused ?? 0) - latency.count / 2)).toBeLessThanOrEqual(64);
}, 120_000);
