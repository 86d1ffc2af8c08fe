import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { invariantDescriptions, faultKinds } from '@quorate/simulator';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Answer, SeedAnswer, SeedTask, Task } from '../../src/campaign/task.ts';
import { simProgram } from '../../src/cli/sim-program.ts';
import { marksOf } from '../../src/coverage.ts';
import type { Report } from '../../src/report/report.ts';
import { FakeIo } from '../fixtures/fake-io.ts';
import { inlineExecutor } from '../fixtures/inline-executor.ts';
import { seedAnswer } from '../fixtures/seed-answer.ts';

const found = { invariant: 'committed-durably', text: 'seen', atMs: 12 } as const;
let folder = '';
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'quorate-sim-test-'))));
afterEach(() => rmSync(folder, { recursive: true }));

interface Outcome {
  readonly code: number;
  readonly io: FakeIo;
  readonly tasks: readonly Task[];
}

async function run(flags: string, seed: (task: SeedTask) => SeedAnswer, bugFound: boolean = true): Promise<Outcome> {
  const io = new FakeIo();
  const tasks: Task[] = [];
  const answer = (task: Task): Answer => {
    tasks.push(task);
    if (task.kind === 'seed') return seed(task);
    if (task.kind === 'scenario' || task.kind === 'check') return expect.unreachable();
    if (task.kind === 'plan') return { kind: 'plan', violations: [] };
    return {
      kind: 'injected-bug',
      report: { plant: task.plant, text: 'a bug', found: bugFound ? found : undefined, seed: 1, runs: 3 },
    };
  };
  const code = await simProgram(
    ['run', ...flags.split(' ').map((word) => word.replace('FOLDER', folder)), '--trace-dir', folder],
    (jobs) => inlineExecutor(jobs, answer),
    io,
  );
  return { code, io, tasks };
}

const failing =
  (bad: number) =>
  ({ seed }: SeedTask) =>
    seedAnswer(
      seed,
      seed === bad ? { ending: 'violation', failures: [{ seed, invariant: 'same-commands', text: 'two states', atMs: 5 }] } : {},
    );

describe('a run', () => {
  test('clean: runs every seed once, exits 0, and lists every fault kind and coverage point, even at zero', async () => {
    const { code, io, tasks } = await run('--seeds 7 --first-seed 100 --jobs 3', ({ seed }) => seedAnswer(seed));
    expect(code).toBe(0);
    expect(tasks.flatMap((task) => (task.kind === 'seed' ? [task.seed] : []))).toEqual([100, 101, 102, 103, 104, 105, 106]);
    for (const name of [...faultKinds, ...marksOf('raft', 'kv')]) expect(io.out).toContain(name);
    expect(io.out).toMatch(/never reached:\n(?: {2}.*\n)* {2}snapshot taken\n/u);
    expect(io.out).toMatch(/clean: 7 seeds\n$/u);
    expect(io.out).toMatch(/kill +14 of 21\n/u);
  });

  test.each([false, true])('reports --shrink-runs as ignored unless it shrinks: %s', async (shrinks) => {
    const { io } = await run(`--seeds 1 --shrink-runs 5 --shrink=${shrinks}`, ({ seed }) => seedAnswer(seed));
    expect(io.err.includes('ignored: --shrink-runs')).toBe(!shrinks);
  });

  test('JSON alone on stdout; the same in the report file', async () => {
    const file = join(folder, 'report.json');
    const { io } = await run('--seeds 4 --json --report FOLDER/report.json', ({ seed, twice }) =>
      seedAnswer(seed, { runs: twice ? 2 : 1 }),
    );
    const report = JSON.parse(io.out) as Report;
    expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual(report);
    expect(report).toMatchObject({
      verdict: 'clean',
      protocol: 'raft',
      workload: 'kv',
      secondsPerSeed: 60,
      seeds: { first: 1, asked: 4, done: 4, twice: 1, failed: 0 },
      operations: 800,
      histories: { judged: 40, unknown: 0 },
    });
    expect(report.commit).toMatch(/^[0-9a-f]{40}$|^unknown$/u);
    expect(Object.keys(report.faults)).toEqual([...faultKinds]);
    expect(report.restrictions.length).toBeGreaterThan(2);
    const { speed } = report;
    expect(speed.simulatedSecondsPerCpuSecond).toBeCloseTo(speed.simulatedSeconds / speed.cpuSeconds);
    expect(speed.microsecondsPerEvent * speed.eventsPerCpuSecond).toBeCloseTo(1e6);
    expect(io.err).toContain('4/4 seeds');
  });

  test('--quiesce reaches the seeds, the coverage and the command that reproduces a failure', async () => {
    const { io, tasks } = await run('--seeds 3 --seconds 30 --quiesce', failing(3));
    expect(tasks.filter(({ kind }) => kind === 'seed')).toMatchObject([{ quiesce: true }, { quiesce: true }, { quiesce: true }]);
    expect(io.out).toContain('group quiesced');
    expect(io.out).toContain('replay --protocol raft --quiesce --seed 3 --seconds 30\n');
  });

  test('stops at the first failure and exits 1, with the command that reproduces it', async () => {
    const { code, io, tasks } = await run('--seeds 50 --seconds 30 --jobs 1', failing(3));
    expect(code).toBe(1);
    expect(tasks.filter(({ kind }) => kind === 'seed')).toHaveLength(3);
    expect(io.out).toContain(
      `same-commands at 5.0 ms\n  two states\n  claim:  ${invariantDescriptions['same-commands']}\n` +
        '  again:  npx quorate-sim replay --protocol raft --seed 3 --seconds 30\n',
    );
    expect(io.out).toMatch(/VIOLATIONS: 1 of 3 seeds failed\n$/u);
  });

  test('continues after a failure with --keep-going', async () => {
    const { code, io } = await run('--seeds 6 --jobs 2 --keep-going', failing(2));
    expect(code).toBe(1);
    expect(io.out).toMatch(/VIOLATIONS: 1 of 6 seeds failed\n$/u);
  });

  test('is void, and runs no seeds, if the injected bug is not detected', async () => {
    const { code, io, tasks } = await run('--seeds 3', ({ seed }) => seedAnswer(seed), false);
    expect(code).toBe(1);
    expect(tasks).toHaveLength(1);
    expect(io.out).toContain('NOT FOUND in 3 runs');
    expect(io.out).toMatch(/VOID: .*\n$/u);
  });

  test('injects a different bug for a different first seed', async () => {
    const names = new Set<string>();
    for (const first of [1, 2, 3]) {
      const { tasks } = await run(`--seeds 1 --first-seed ${first}`, ({ seed }) => seedAnswer(seed));
      if (tasks[0]?.kind === 'injected-bug') names.add(tasks[0].plant);
    }
    expect(names.size).toBe(3);
  });

  test('fails if more than half a percent of the history checks are inconclusive', async () => {
    const share =
      (unknownPartitions: number) =>
      ({ seed }: SeedTask) =>
        seedAnswer(seed, { partitions: 200, unknownPartitions });
    expect((await run('--seeds 3', share(1))).code).toBe(0);
    const { code, io } = await run('--seeds 3', share(2));
    expect(code).toBe(1);
    expect(io.out).toMatch(/UNKNOWN: 6 of 600 history checks were inconclusive; at most 3 are allowed\n$/u);
  });

  test('runs one seed of twenty twice, or every one', async () => {
    const twice = ({ tasks }: Outcome): number[] =>
      tasks.flatMap((task) => (task.kind === 'seed' && task.twice ? [task.seed] : []));
    expect(twice(await run('--seeds 41 --first-seed 5', ({ seed }) => seedAnswer(seed)))).toEqual([5, 25, 45]);
    expect(twice(await run('--seeds 3 --replay-twice', ({ seed }) => seedAnswer(seed)))).toEqual([1, 2, 3]);
  });

  test('reports the results so far and exits 130 when interrupted', async () => {
    const io = new FakeIo();
    const answer = (task: Task): Answer => {
      if (task.kind === 'injected-bug')
        return { kind: 'injected-bug', report: { plant: task.plant, text: 'a bug', found, seed: 1, runs: 1 } };
      if (task.kind === 'seed' && task.seed === 4) io.interrupt();
      return seedAnswer(task.kind === 'seed' ? task.seed : 0);
    };
    const code = await simProgram(
      ['run', '--seeds', '90', '--jobs', '1', '--trace-dir', folder],
      (jobs) => inlineExecutor(jobs, answer),
      io,
    );
    expect(code).toBe(130);
    expect(io.out).toMatch(/interrupted after 4 of 90 seeds, 0 of them failed\n$/u);
  });
});
