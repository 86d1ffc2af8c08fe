import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { benchProgram } from '../../src/cli/bench-program.ts';
import type { FaultStudy } from '../../src/report/result/fault-study.ts';
import type { StudyResult } from '../../src/report/result/study-result.ts';
import { useBundledChildren } from '../fixtures/bundled-children.ts';
import { configPath } from '../fixtures/run-config.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-bench-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

const bench = (...argv: readonly string[]) => benchUntil(undefined, argv);

/** Runs the bench, and interrupts it once its progress shows `step`. */
async function benchUntil(step: RegExp | undefined, argv: readonly string[]) {
  let interrupt: (() => void) | undefined;
  let nowMs = 0;
  const output = { stdout: '', stderr: '' };
  const code = await benchProgram(argv, {
    version: '0.0.0',
    stdout: (text) => void (output.stdout += text),
    stderr: (text) => {
      output.stderr += text;
      if (step?.test(text) === true) interrupt?.();
    },
    isTerminal: false,
    columns: () => 120,
    onInterrupt: (handler) => {
      interrupt = handler;
      return () => undefined;
    },
    nowMs: () => (nowMs += 60_000),
    wallMs: () => 0,
  });
  return { code, ...output };
}

test('runs the sound systems of a config, names the others, and renders the saved result again', async () => {
  useBundledChildren();
  const json = join(directory, 'faults.json');
  const flags = '--faults leader-killed --seeds 7 --members 3 --election-timeout 800'.split(' ');
  const { code, stdout } = await bench('faults', '--config', configPath('virtual-time'), ...flags, '--json', json);
  expect(code).toBe(1);
  const { systems, leftOut } = JSON.parse(readFileSync(json, 'utf8')) as FaultStudy & StudyResult;
  expect(systems.map(({ name }) => name)).toEqual(['raft', 'no pre-vote', 'own protocol']);
  expect(leftOut.flatMap(({ fault }) => fault?.name ?? []).toSorted()).toEqual(['mute', 'throws']);
  // Without pre-votes, followers wait for their election timeout.
  expect(stdout).toMatch(/The leader is killed +raft or own protocol\n/u);
  expect(await bench('report', '--simulated', json)).toMatchObject({ code: 0, stdout });
  expect((await bench('report', '--measured', json)).stderr).toContain('Give it as --simulated.');
}, 240_000);

test('a baseline with other traces is compared row by row, and the CSV keeps the places of its columns', async () => {
  useBundledChildren();
  const [json, old, csv] = [join(directory, 'new.json'), join(directory, 'old.json'), join(directory, 'new.csv')];
  await bench(
    ...'faults --protocols raft --faults none --seeds 1 --members 3 --same-timers'.split(' '),
    '--json',
    json,
    '--csv',
    csv,
  );
  expect(readFileSync(csv, 'utf8')).toMatch(
    /^system,fault,seed,availability,pauseMs,p99Ms,operationsPerSecond,elections,bytes,members\n/u,
  );
  const changes: Record<string, unknown> = { traceHash: 'other', link: 'other', label: 'other', pauseMs: 7777 };
  const result = JSON.parse(readFileSync(json, 'utf8'), (name, value: unknown) => changes[name] ?? value) as FaultStudy;
  for (const members of [3, undefined]) {
    writeFileSync(old, JSON.stringify({ ...result, faults: result.faults.map((row) => ({ ...row, members })) }));
    expect((await bench('report', '--simulated', json, '--baseline', old)).stdout).toMatch(/seed 1 › pauseMs +7777/u);
  }
}, 120_000);

test('Ctrl-C keeps the cells that have all their seeds', async () => {
  useBundledChildren();
  const json = join(directory, 'interrupted.json');
  const argv = 'faults --protocols raft --faults none,star --seeds 2 --members 3 --same-timers'.split(' ');
  const { code, stdout } = await benchUntil(/star, 3 members, seed 2/u, [...argv, '--json', json]);
  expect([code, stdout]).toEqual([130, expect.stringContaining('The study was interrupted, so it advises no system.')]);
  expect(JSON.parse(readFileSync(json, 'utf8'))).toMatchObject({ faults: [{ name: 'none', cells: [{ runs: [{}, {}] }] }] });
}, 120_000);

test.each([
  ['--faults stars', 'Did you mean star?'],
  ['--workload pot', 'Did you mean put?'],
  ['--real tpc', 'Valid values: tcp, zeromq'],
  ['--real tcp --workload put', 'Leave out --workload or --real'],
  ['--keys 5', 'Give --workload put'],
  ['--faults bridge --members 3', 'needs 4 members'],
  ['--leader Tokyo', '--round-trips FILE'],
  ['--members 9', 'E_FLAG_RANGE'],
  ['--election-timeout 150', '--heartbeat-interval must be less than half'],
  ['--round-trip 400 --election-timeout 300', '2.5 times --round-trip'],
  ['--round-trip 3', 'must be even'],
  ['--json same --html ./same', '--html names the same file as --json'],
  ['--config bench.mjs --csv bench.mjs', '--csv names the same file as --config'],
  ['--playground example.org', 'must be an http or https URL'],
])('refuses %s', async (flags, text) => {
  expect(await bench('faults', ...flags.split(' '))).toEqual({ code: 64, stdout: '', stderr: expect.stringContaining(text) });
});
