import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { startSystem } from '../../src/systems/member/system-cluster.ts';
import { planCompare } from '../../src/studies/compare/compare-plan.ts';
import { runCompare } from '../../src/studies/compare/run-compare.ts';
import { heartbeatIntervalsMs } from '../../src/studies/detectors/detector-study.ts';
import { Interrupted } from '../../src/measure/child-processes.ts';
import { runContest } from '../../src/measure/contest.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import { terminalReport } from '../../src/report/terminal.ts';
import { quietRun, shortSettings } from '../fixtures/bench-run.ts';
import { builtInChoices } from '../fixtures/compare-choices.ts';
import { runConfig, sizes } from '../fixtures/run-config.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

let directory = '';
beforeEach(() => (directory = mkdtempSync(join(tmpdir(), 'quorate-bench-test-'))));
afterEach(() => rmSync(directory, { recursive: true }));

const load = { sizes, inFlight: 16, hangMs: 60_000 };

it('detects a delay of one millisecond injected into one core', async () => {
  // Use enough rounds that one of them may be disturbed on a busy machine.
  const run = quietRun(directory, shortSettings({ repeats: 8 }));
  await runConfig(run, 'slow-core');
  expect(run.notMeasured).toMatchObject([{ what: 'failover' }, { what: 'failure detectors' }]);
  expect(run.incomplete).toBe(false);
  const [plain, slow] = run.cells;
  expect(run.groups).toHaveLength(1);
  expect(run.groups[0]?.ratios.filter(({ metric }) => metric === 'operationsPerSecond' || metric === 'p50Ms')).toMatchObject([
    { metric: 'operationsPerSecond', of: slow?.id, to: plain?.id, pairs: 8, verdict: 'lower' },
    { metric: 'p50Ms', of: slow?.id, to: plain?.id, pairs: 8, verdict: 'higher' },
  ]);
  expect(run.groups[0]?.ranking).toEqual([
    { cell: plain?.id, place: 1 },
    { cell: slow?.id, place: 2 },
  ]);
  for (const { counts } of plain?.repeats ?? []) expect(counts).toMatchObject({ failed: 0, unknown: 0 });
  expect(plain?.latency.count).toBe(plain?.repeats.reduce((sum, { counts }) => sum + counts.succeeded, 0));
  // Batching reduces the messages per command, but never to zero.
  expect(plain?.cost?.messages).toBeGreaterThan(0);
  expect(plain?.cost?.bytes).toBeGreaterThan(2 * sizes.valueBytes);
  expect(plain?.cost?.cpuSeconds.map(({ role }) => role)).toEqual(['leader', 'follower', 'load']);
  expect(readdirSync(directory)).toEqual([]);
}, 180_000);

it('the phases of a failover add up to its total', async () => {
  const run = quietRun(directory, shortSettings({ failoverTrials: 1, repeats: 0 }));
  await runCompare(run, { ...load, plan: planCompare(builtInChoices({ protocols: ['zab'] })) });
  const [trial] = run.failovers[0]?.trials ?? [];
  if (trial === undefined) throw new Error(`there is no trial: ${JSON.stringify(run.notMeasured)}`);
  expect(trial.leader).not.toBe(trial.killed);
  const { detectionMs = NaN, electionMs = NaN, readyMs = NaN, firstCommitMs = NaN } = trial;
  // The phases use the clocks of two processes, and negative durations are rounded up to 0.
  expect(Math.abs(detectionMs + electionMs + readyMs + firstCommitMs - trial.totalMs)).toBeLessThan(3);
}, 60_000);

it('a small comparison of both services hands a lock over with one wake-up per release', async () => {
  const run = quietRun(directory, shortSettings({ repeats: 1, detectorSeconds: 1 }));
  const plan = planCompare(
    builtInChoices({ protocols: ['zab'], storages: ['memory'], workloads: ['put', 'lock', 'lock-handover'] }),
  );
  // There are fewer locks than operations in flight, and still no two may contend.
  await runCompare(run, { ...load, plan, sizes: { ...sizes, keys: 5 } });
  expect(run.notMeasured).toMatchObject([{ what: 'failover' }]);
  // Heartbeats arrived from all processes, so every detector has a result for every interval.
  const { rows = [], peers } = run.detectors ?? {};
  expect(rows.map(({ intervalMs }) => intervalMs)).toEqual(heartbeatIntervalsMs.flatMap((ms) => Array<number>(6).fill(ms)));
  expect(rows.filter(({ detectionP99Ms }) => detectionP99Ms === null)).toEqual([]);
  for (const { hours = 0 } of rows) expect(hours * 3600).toBeGreaterThanOrEqual(peers ?? NaN);
  const [puts, pairs, handOvers] = run.cells;
  for (const cell of [puts, pairs, handOvers]) {
    const [repeat] = cell?.repeats ?? [];
    expect(repeat?.counts).toMatchObject({ failed: 0, unknown: 0 });
    expect(repeat?.counts.succeeded).toBeGreaterThan(0);
  }
  // An acquire and a release are two commits, so they need messages even when batched.
  expect(pairs?.cost?.messages).toBeGreaterThan(0);
  expect(pairs?.handOver).toBeUndefined();
  const { ratio, commitP50Ms = 0, wakeUpsPerRelease } = handOvers?.handOver ?? {};
  expect(wakeUpsPerRelease).toBe(1);
  expect(commitP50Ms).toBeGreaterThan(0);
  expect(ratio?.median).toBeCloseTo((handOvers?.latency.p50Ms ?? 0) / commitP50Ms, 2);
  expect(run.groups.map(({ rankedBy }) => rankedBy)).toEqual(['operationsPerSecond', 'operationsPerSecond', 'p50Ms']);
  const { cells, groups } = run;
  const report = terminalReport(reportDocument({ measured: { ...sampleResult(), cells, groups, failovers: [] } }), 120);
  expect(report).toMatch(
    /Hand-over: lock-handover, 100 waiters, in memory\nsystem .*÷ commit.*wake-ups.*\n.*ZAB · lock.*–[\d.]+ +1 /u,
  );
  expect(readdirSync(directory)).toEqual([]);
}, 60_000);

it('an interrupt stops every process, and leaves no folder behind', async () => {
  // The measurement outlasts the test, so the interrupt must take effect while it runs.
  const run = quietRun(directory, shortSettings({ measureSeconds: 3600 }));
  const [planned] = planCompare(builtInChoices()).systems;
  if (planned === undefined) throw new Error('nothing is planned');
  const pids: number[] = [];
  const start = async (): ReturnType<typeof startSystem> => {
    const cluster = await startSystem({ ...planned, ...load, workload: { workload: 'put' }, directory, timing: run.settings });
    pids.push(...cluster.pids());
    setTimeout(() => run.children.interrupt(), 300);
    return cluster;
  };
  const contest = runContest(run, {
    id: 'put',
    text: 'put',
    workload: 'put',
    sizes,
    loop: { kind: 'closed', inFlight: 4 },
    contestants: [
      { ...planned, start, connection: async (cluster) => ({ kind: 'native', endpoints: await cluster.leaderFirst() }) },
    ],
  });
  await expect(contest).rejects.toThrow(Interrupted);
  expect(pids).toHaveLength(3);
  for (const pid of pids) expect(() => process.kill(pid, 0)).toThrow('ESRCH');
  expect(readdirSync(directory)).toEqual([]);
});
