import { expect, test } from 'vitest';
import { parseCommandLine } from '../../src/cli/command-line.ts';
import { runSettings } from '../../src/cli/run-settings.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import type { BenchResult } from '../../src/report/result/bench-result.ts';
import { overloadFormat } from '../../src/report/result/overload.ts';
import { overloadReport } from '../../src/studies/overload/overload-report.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

const parse = (words: string) => parseCommandLine(words.split(' '), '1');
const report = (changes: Partial<BenchResult>) => markdownReport(reportDocument({ measured: { ...sampleResult(), ...changes } }));

test.each([
  ['calibrate --sync-delay 2ms', 2],
  ['compare --sync-delay 0.5ms', 0.5],
  ['compare --matrix --sync-delay 2', 2],
  ['versus --sync-delay 100ms', 100],
  ['versus --all --sync-delay 2ms', 2],
  ['versus --embedded --sync-delay 2ms', 2],
  ['groups --sync-delay 2ms', 2],
  ['shards --sync-delay 2ms', 2],
  ['overload --sync-delay 2ms', 2],
  ['compare --hosts hosts.json --sync-delay 0ms', undefined],
  ['compare', undefined],
])('%s', (words, delayMs) => {
  const line = parse(words);
  expect('values' in line ? runSettings(line.values).syncDelayMs : line).toBe(delayMs);
});

test.each([
  ['compare --sync-delay 2s', /^E_FLAG_VALUE: .*such as 2ms/u],
  ['compare --sync-delay 101ms', /^E_FLAG_VALUE: .*to 100ms/u],
  ['compare --sync-delay=-1ms', /^E_FLAG_VALUE/u],
  ['compare --simulated --sync-delay 2ms', /^E_FLAG_CONFLICT: --sync-delay/u],
  ['compare --hosts hosts.json --sync-delay 2ms', /^E_FLAG_CONFLICT: --sync-delay/u],
])('%s is refused', (words, problem) => {
  expect(parse(words)).toEqual({ kind: 'error', problems: [expect.stringMatching(problem)] });
});

test('a report states the time of a sync, and calls a delay simulated before any figure', () => {
  expect(report({})).toMatch(/## Disk\s+A small write and its sync took [\d.]+\sms in the median\.\n/u);
  const settings = { ...sampleResult().settings, syncDelayMs: 2 };
  expect(/^## .*\s+.*/mu.exec(report({ settings }))?.[0]).toMatch(/Disk\s+A small .* is simulated: .* waited 2\sms/u);
});

test('the time of a sync is doubted on a busy machine', () => {
  const machine = { ...sampleResult().machine, cores: 2, loadAverage: 7 };
  expect(report({ machine })).toMatch(/in the median\.\s+The machine was busy .* a wait for a CPU\./u);
  expect(report({})).not.toContain('a wait for a CPU');
});

test('the reports of hosts and of overload state the time of a sync', () => {
  const host = { name: 'a', address: '127.0.0.1', machine: sampleResult().machine, roundTripsMs: [1, 1] };
  expect(report({ calibration: undefined, hosts: [{ ...host, syncMs: 3 }] })).toMatch(/## Disk\s+a: A small .* took 3.00\sms/u);
  expect(report({ calibration: undefined, hosts: [host] })).not.toContain('## Disk');
  const result = {
    format: overloadFormat,
    version: '1',
    commandLine: [],
    startedAt: '',
    interrupted: false,
    rounds: [],
  } as const;
  expect(markdownReport(overloadReport({ ...result, syncMs: 3, syncDelayMs: 2 }))).toMatch(/took 3.00\sms.*simulated/u);
});
