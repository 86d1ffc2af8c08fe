import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Answer, SeedTask, Task } from '../../src/campaign/task.ts';
import { simProgram } from '../../src/cli/sim-program.ts';
import type { Report } from '../../src/report/report.ts';
import { FakeIo } from '../fixtures/fake-io.ts';
import { inlineExecutor } from '../fixtures/inline-executor.ts';
import { seedAnswer } from '../fixtures/seed-answer.ts';

const found = { invariant: 'committed-durably', text: 'a commit too early', atMs: 5 } as const;
const runs = ['multi-paxos', 'raft', 'zab'].flatMap((protocol) => [
  protocol,
  `${protocol}-lock`,
  `${protocol}-health`,
  `${protocol}-groups`,
  `${protocol}-shards`,
  `${protocol}-mutations`,
  `${protocol}-lifecycle`,
  `${protocol}-lifecycle-nodes`,
]);

let folder = '';
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'quorate-sim-test-'))));
afterEach(() => rmSync(folder, { recursive: true }));

async function campaign(line: string, answer: (task: SeedTask) => Answer = ({ seed }) => seedAnswer(seed)) {
  const io = new FakeIo();
  const tasks: SeedTask[] = [];
  const executor = (jobs: number) =>
    inlineExecutor(jobs, (task: Task) => {
      if (task.kind === 'injected-bug')
        return { kind: 'injected-bug', report: { plant: task.plant, text: 'a bug', found, seed: 1, runs: 1 } };
      if (task.kind === 'plan') return { kind: 'plan', violations: [] };
      if (task.kind === 'scenario' || task.kind === 'check') return expect.unreachable();
      tasks.push(task);
      return answer(task);
    });
  const words = ['campaign', '--out', folder, ...line.split(' ').filter((word) => word !== '')];
  return { code: await simProgram(words, executor, io), tasks, io };
}

describe('a campaign', () => {
  test('runs the same seeds under all protocols and services, and keeps a report of each', { tags: 'large' }, async () => {
    const { code, tasks, io } = await campaign('--seeds 3 --first-seed 7 --seconds 9');
    expect(code).toBe(0);
    for (const protocol of ['raft', 'multi-paxos', 'zab'])
      for (const workload of ['kv', 'lock', 'health', 'groups', 'shards', 'mutations', 'lifecycle', 'lifecycle-nodes']) {
        const own = tasks.filter((task) => task.protocol === protocol && task.workload === workload);
        expect(own.map(({ seed, seconds }) => [seed, seconds])).toEqual([7, 8, 9].map((seed) => [seed, 9]));
      }
    expect(readdirSync(folder).toSorted()).toEqual(runs.flatMap((name) => [`${name}.json`, `${name}.txt`]).toSorted());
    const report = JSON.parse(readFileSync(join(folder, 'zab-lock.json'), 'utf8')) as Report;
    expect(report).toMatchObject({ verdict: 'clean', protocol: 'zab', workload: 'lock', seeds: { done: 3 } });
    expect(io.out).toMatch(/\nclean; 72 seeds, 0 of them failed; 14400 operations checked\n$/u);
  });

  test('uses different seeds each day', { tags: 'large' }, async () => {
    const { tasks } = await campaign('--seeds 1');
    expect(new Set(tasks.map(({ seed }) => seed))).toEqual(new Set([2_000_000_000]));
  });

  test('continues after a failure, prints the command that reproduces it, and exits 1', async () => {
    const failure = { seed: 8, invariant: 'process', text: 'it threw', atMs: 0 } as const;
    const { code, tasks, io } = await campaign('--seeds 3 --first-seed 7 --seconds 9', ({ seed, protocol }) =>
      seedAnswer(seed, { failures: seed === 8 && protocol === 'raft' ? [failure] : [] }),
    );
    expect(code).toBe(1);
    expect(tasks).toHaveLength(72);
    expect(io.out).toContain('raft-lock: VIOLATIONS: 1 of 3 seeds failed');
    expect(io.out).toContain('quorate-sim replay --protocol raft --workload lock --seed 8 --seconds 9\n');
    expect(io.out).toMatch(/\nNOT CLEAN: 8 of 24 runs; 72 seeds, 8 of them failed; 14400 operations checked\n$/u);
  });

  test('reports the results so far and exits 130 when interrupted', async () => {
    const io = new FakeIo();
    const code = await simProgram(
      ['campaign', '--out', folder, '--seeds', '5', '--jobs', '1'],
      (jobs) =>
        inlineExecutor(jobs, (task) => {
          if (task.kind === 'injected-bug')
            return { kind: 'injected-bug', report: { plant: task.plant, text: 'a bug', found, seed: 1, runs: 1 } };
          io.interrupt();
          return seedAnswer(task.kind === 'seed' ? task.seed : 0);
        }),
      io,
    );
    expect(code).toBe(130);
    expect(io.out).toMatch(/\ninterrupted; \d seeds, 0 of them failed; \d+ operations checked\n$/u);
    expect(readdirSync(folder)).toHaveLength(2);
  });
});
