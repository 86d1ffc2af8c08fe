import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { lacks } from '../../../../tests/support/posix.ts';
import { benchProgram } from '../../src/cli/bench-program.ts';
import { parseCommandLine } from '../../src/cli/command-line.ts';
import type { Scorecard, Slice } from '../../src/report/result/scorecard.ts';
import { findSoftware } from '../../src/studies/versus/scorecard/find-software.ts';
import { partNames, scoreRows } from '../../src/studies/versus/scorecard/rows.ts';
import type { ScoreRow } from '../../src/studies/versus/scorecard/rows.ts';
import { scoreOf } from '../../src/studies/versus/scorecard/score.ts';
import { checkPerfSides, floorSide, officialLoads } from '../../src/studies/versus/scorecard/stages.ts';
import { stagesOf } from '../../src/studies/versus/scorecard/select-stages.ts';
import { untilIdle } from '../../src/studies/versus/scorecard/until-idle.ts';
import { runWorkers } from '../../src/measure/slices/run-workers.ts';
import type { LoadWorker } from '../../src/measure/slices/run-workers.ts';
import { seededRandom } from '../../src/measure/statistics/random.ts';
import { ratioOverStarts } from '../../src/studies/versus/scorecard/ratio-over-starts.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-scorecard-'));
afterAll(() => rmSync(folder, { recursive: true }));

function slices(rates: readonly number[], change: Partial<Slice> = {}): Slice[] {
  return rates.map((operations) => ({
    operations,
    lost: 0,
    seconds: 1,
    memberCpuSeconds: 1,
    lateCpuSeconds: 0,
    loadCpuSeconds: 0.1,
    ...change,
  }));
}

const around = (rate: number): number[] => [0.98, 1.02, 0.99, 1.01, 1, 1, 0.97, 1.03].map((share) => rate * share);
const steady = (rate: number): number[] => Array.from({ length: 8 }, () => rate);

describe('the score of a row', () => {
  const row: ScoreRow = { part: 'native', text: '', figure: 'rate', of: 'ours', to: ['theirs'] };
  const score = (ours: Slice[], change: Partial<ScoreRow> = {}) =>
    scoreOf(
      { ...row, ...change },
      { ours, theirs: slices(steady(1000)), faster: slices(steady(1500)) },
      { cores: 2, lostShare: 0.001 },
    );

  it('divides the rates, with an interval around the ratio', () => {
    const { median = 0, low = 0, high = 0 } = score(slices(around(2200)))?.estimate ?? {};
    expect([low, median, high].map((ratio) => ratio.toFixed(2))).toEqual(['2.16', '2.20', '2.24']);
  });

  it('compares CPU time and latency with the side that needs the least', () => {
    const cpu = score(slices(steady(3000)), { figure: 'cpu', to: ['theirs', 'faster'] });
    expect(cpu).toMatchObject({ to: 'faster', estimate: { median: 0.5 } });
    expect(score(slices(steady(1), { p50Ms: 3 }), { figure: 'latency', to: [] })).toMatchObject({ ours: 3, overall: undefined });
  });

  it('divides by the best of the other sides', () => {
    expect(score(slices(steady(3000)), { to: ['theirs', 'faster'] })).toMatchObject({ to: 'faster', estimate: { median: 2 } });
  });

  it('has no interval with few rounds, and flags failed requests', () => {
    expect(score(slices([9000, 9000]))).toMatchObject({ halfWidth: undefined, hasLosses: false });
    expect(score(slices(around(9000), { lost: 100 }))).toMatchObject({ hasLosses: true });
  });

  it('charges a snapshot after one slice to all of them', () => {
    const ours = [...slices(steady(3000)).slice(1), ...slices([3000], { memberCpuSeconds: 17, lateCpuSeconds: 16 })];
    expect(score(ours)).toMatchObject({ ours: 1500, overall: 1.5 });
    expect(score(ours, { figure: 'cpu' })?.ours).toBe(1);
  });

  it('includes a rare slow slice in the summed ratio, but not in the typical one', () => {
    const many = {
      ours: slices([...steady(2100), ...steady(2100), 1]),
      theirs: slices([...steady(1000), ...steady(1000), 1000]),
    };
    const found = scoreOf(row, many, { cores: 2, lostShare: 0.001 });
    expect(found).toMatchObject({ estimate: { low: 2.1 }, overall: expect.closeTo(1.977, 3) as number });
  });

  it('shares a snapshot among all sides that put into the cluster', () => {
    const found = scoreOf(
      { ...row, of: 'Quorate, gRPC', to: [] },
      {
        'Quorate, gRPC': slices(steady(3000)),
        'Quorate, native': slices(steady(3000), { memberCpuSeconds: 5, lateCpuSeconds: 4 }),
        'Quorate, gets, 8 connections': slices(steady(9000)),
        'etcd, 1 connection': slices(steady(9000)),
      },
      { cores: 2, lostShare: 0.001 },
    );
    expect(found).toMatchObject({ ours: 1500, overall: 1500 });
  });

  it('does not mistake variation between starts for a difference', () => {
    const terms = { cores: 2, lostShare: 0.001 };
    const luck = [1150, 1180, 930, 1100];
    const sides = (isKnown: boolean) => ({
      ours: luck.flatMap((rate, start) => slices(around(rate), isKnown ? { start } : {})),
      theirs: luck.flatMap(() => slices(steady(1000))),
    });
    const [pooled, byStart] = [scoreOf(row, sides(false), terms), scoreOf(row, sides(true), terms)];
    expect([pooled, byStart]).toMatchObject([{ starts: 1 }, { starts: 4, rounds: 32 }]);
    expect(pooled?.estimate.low).toBeGreaterThan(1);
    expect(byStart?.estimate.low).toBeLessThan(1);
  });

  it('is undefined without a complete round', () => {
    expect(score([])).toBeUndefined();
  });
});

it.each([3, 6])('with %i starts, equal systems differ in at most 5 of 100 comparisons', (count) => {
  const random = seededRandom(count);
  const noise = (deviation: number): number =>
    Math.exp(deviation * Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random()));
  const start = (): number[] => {
    const luck = noise(0.1);
    return Array.from({ length: 3 }, () => luck * noise(0.05));
  };
  const estimates = Array.from({ length: 1000 }, () => ratioOverStarts(Array.from({ length: count }, start)));
  const share = estimates.filter(({ low, high }) => low > 1 || high < 1).length / estimates.length;
  expect(share).toBeGreaterThan(0.02);
  expect(share).toBeLessThan(0.065);
});

it('measures the sides of all rows, and no others for a part', () => {
  const names = (parts: readonly string[]): string[] => stagesOf(parts).flatMap(({ sides }) => sides.map(({ name }) => name));
  const ownSides = [checkPerfSides, ...officialLoads.map(({ sides }) => sides)].flatMap((sides) => Object.values(sides));
  const measured = new Set([...names(partNames), floorSide, ...ownSides]);
  expect(measured).toEqual(new Set(scoreRows.flatMap(({ of, to }) => [of, ...to])));
  expect(names(['grpc'])).toEqual(['Quorate, gRPC', 'etcd, 1 connection']);
});

it('waits for late work, and counts it without the idle window', async () => {
  const readings = [5, 5.25, 5.5, 5.51];
  const now = (): Promise<void> => Promise.resolve();
  expect(await untilIdle(() => readings.shift() ?? 0, now)).toEqual({ cpuSeconds: 0.5, isIdle: true });
  let busy = 0;
  expect(await untilIdle(() => busy++, now)).toMatchObject({ isIdle: false });
});

it('ends a slice with nothing in flight, and counts failures apart', async () => {
  let [sent, answers] = [0, 0];
  const worker: LoadWorker = (answered) => () => {
    const succeeds = ++sent !== 2;
    setImmediate(() => {
      answers++;
      answered(succeeds);
    });
  };
  const counts = await runWorkers([worker, worker, worker])(5);
  expect([counts.operations, counts.lost, answers]).toEqual([sent - 1, 1, sent]);
});

it('renders the report from its JSON', async () => {
  const scorecard: Scorecard = {
    parts: ['grpc', 'check-perf', 'control', 'official'],
    protocol: 'raft',
    rounds: 8,
    sliceMs: 800,
    versions: { etcd: '3.7.4' },
    stages: [{ name: 'puts', seconds: 60, foreignCpuShare: 0.3, stealShare: 0 }],
    slices: {
      'Quorate, gRPC': slices(around(3000)),
      'etcd, 1 connection': slices(steady(1000)),
      'Quorate, TCP': slices(steady(1000)),
      'Quorate, TCP, second cluster': slices(around(1100)),
      [checkPerfSides.quorate]: [...slices([1400], { slowestMs: 600 }), ...slices([1600], { slowestMs: 200 })],
      'Quorate, official, 100 callers': slices([4000]),
      'etcd, official, 100 callers': slices([2000]),
      [checkPerfSides.etcd]: slices([1000, 1000]),
    },
  };
  const [json, markdown] = [join(folder, 'versus.json'), join(folder, 'versus.md')];
  writeFileSync(json, JSON.stringify({ ...sampleResult(), commandLine: ['versus', '--all'], scorecard }));
  const ignore = (): void => undefined;
  const io = {
    version: '1',
    stdout: ignore,
    stderr: ignore,
    isTerminal: false,
    columns: () => 80,
    onInterrupt: () => ignore,
    nowMs: () => 0,
    wallMs: () => 0,
  };
  expect(await benchProgram(['report', '--measured', json, '--markdown', markdown], io)).toBe(0);
  const page = readFileSync(markdown, 'utf8').replaceAll(/[\u00A0\u202F]/gu, ' ');
  expect(page).toContain('64 in flight ÷ etcd | 3000/s | 1000/s | 3.00 | 2.94–3.06 |\n');
  expect(page).toContain('| (range 1.40–1.60) |\n');
  expect(page).toMatch(/puts, 100 callers ÷ etcd [^\n]* 2\.00 .*\n.*CPU[^\n]*100 callers ÷ etcd [^\n]* 0\.50 .*\n\| gRPC puts/u);
  expect(page).toContain('| Quorate, check perf | 400 ms | 600 ms |\n\n');
  expect(page).toContain('## Figures\n\nOther load on this machine disturbed rounds of puts.');
  expect(page).toContain('64 in flight ÷ etcd | 1 | 8 | ± 2 % | 3.00 |');
  expect(page).toContain('| Quorate, gRPC | 3000/s | 333 | 33.3 |');
  expect(page).toMatch(
    /Control: [^\n]* 1\.10 [^]*covers only the noise between rounds[^]*distrust differences of this size[^]*puts 30 %/u,
  );
  expect(page).toMatch(
    /\nnpx quorate-bench versus --all\n```[^]*at most 15 000 puts[^]*- etcd: 3\.7\.4[^]*A write and its sync/u,
  );
});

it.skipIf(lacks.shebangs)('finds programs at the locations that its errors advise', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('PATH', folder);
  const none = { etcd: '', etcdctl: '', zookeeper: '' };
  const installed = join(folder, 'interop');
  expect(findSoftware(['zeromq', 'http2'], none, installed).problems).toEqual([]);
  expect(findSoftware(['official'], none, installed).problems).toEqual([expect.stringContaining('--etcd PATH')]);
  expect(findSoftware(partNames, none, installed).problems.join('\n')).toMatch(
    /--etcd PATH.*\n.*--etcdctl PATH.*\n.*--zookeeper JARS.*\n.*no java/u,
  );
  const program = (path: string, words: string): void => writeFileSync(path, `#!/bin/sh\necho '${words}'\n`, { mode: 0o755 });
  for (const name of Object.keys(none)) mkdirSync(join(installed, name), { recursive: true });
  const given = {
    etcd: join(installed, 'etcd', 'etcd'),
    etcdctl: join(installed, 'etcdctl', 'etcdctl'),
    zookeeper: join(installed, 'zookeeper'),
  };
  program(given.etcd, 'etcd Version: 3.7.4');
  program(given.etcdctl, 'etcdctl version: 3.7.3');
  program(join(folder, 'java'), 'openjdk version "17.0.1"');
  for (const jar of ['zookeeper-jute-3.9.5.jar', 'zookeeper-3.9.6.jar']) writeFileSync(join(given.zookeeper, jar), '');
  const found = { ...given, problems: [], versions: { etcd: '3.7.4', etcdctl: '3.7.3', ZooKeeper: '3.9.6', Java: '17.0.1' } };
  expect(findSoftware(partNames, none, installed)).toEqual(found);
  expect(findSoftware(partNames, given, join(folder, 'absent'))).toEqual(found);
});

it.each([
  ['versus --rounds 8', /^E_FLAG_MISSING: .*Add --all/u, 'versus --rounds 8 --all'],
  ['versus --all --repeats 8', /^E_FLAG_CONFLICT: --repeats .*Leave it out/u, 'versus --all'],
  ['versus --parts nativ', /^E_FLAG_VALUE: .*Did you mean native/u, 'versus --parts native'],
])('%s: following the advice works', (wrong, advice, right) => {
  expect(parseCommandLine(wrong.split(' '), '1')).toMatchObject({ problems: [expect.stringMatching(advice)] });
  expect(parseCommandLine(right.split(' '), '1').kind).toBe('versus');
});
