import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BugInjectors } from '@quorate/simulator';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { performSeed } from '../src/campaign/perform.ts';
import { serviceSubject } from '../src/subject.ts';
import type { SeedTask } from '../src/campaign/task.ts';
import { decorateCore } from '../src/injected-bugs/decorate.ts';
import { protocolNamed } from '../src/protocols.ts';
import { planOf, runSeed } from '../src/run-seed.ts';
import { traced } from '../src/trace/traced-run.ts';

const found = protocolNamed('raft');
if (found === undefined) throw new Error('raft must be a known protocol');
const raft = found;

let folder = '';
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'quorate-sim-test-'))));
afterEach(() => rmSync(folder, { recursive: true }));

const task = (seed: number, workload = 'kv'): SeedTask => ({
  kind: 'seed',
  protocol: 'raft',
  workload,
  seed,
  seconds: 5,
  twice: true,
  traceDirectory: folder,
});

/** A core that wakes up to a millisecond late, using randomness from outside the simulation. */
const roll = (): BugInjectors => ({
  core: (kind) =>
    decorateCore(kind, (core) => ({
      drain: (now) => {
        const effects = core.drain(now);
        return { ...effects, nextDeadline: effects.nextDeadline + Math.random() };
      },
    })),
});

test.each([5, 8, 17, 24])('seed %i gives the same run every time', async (seed) => {
  const { failures, runs } = await performSeed(serviceSubject(raft, 'kv'), task(seed));
  expect(runs).toBe(2);
  expect(failures).toEqual([]);
});

test.each([
  [5, 'lock'],
  [8, 'lock'],
  [8, 'health'],
  [5, 'mutations'],
])('seed %i of the %s workload gives the same run every time', async (seed, workload) => {
  const { failures, runs } = await performSeed(serviceSubject(raft, workload), task(seed, workload));
  expect(runs).toBe(2);
  expect(failures).toEqual([]);
});

test('one Math.random anywhere is found by running a seed twice', async () => {
  const { failures } = await performSeed(serviceSubject(raft, 'kv', roll), task(8));
  expect(failures.map(({ invariant }) => invariant)).toEqual(['determinism']);
  expect(failures[0]?.text).toMatch(
    /^the same seed gave two different runs: trace hash [0-9a-f]{8} after \d+ events and [0-9.]+ ms, and [0-9a-f]{8} after \d+ events/u,
  );
});

test('tracing does not change the run', () => {
  const plan = planOf(raft, 8, 5);
  const { report, lines } = traced((hooks) => runSeed({ protocol: raft, plan, ...hooks }));
  expect(report).toEqual(runSeed({ protocol: raft, plan }));
  expect(lines.length).toBeGreaterThan(100);
  for (const [i, { atMs }] of lines.entries()) expect(atMs).toBeGreaterThanOrEqual(lines[i - 1]?.atMs ?? 0);
});
