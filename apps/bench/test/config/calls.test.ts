import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { describeSystems } from '../../src/config/describe-config.ts';
import { htmlReport, reportDocument } from '../../src/index.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { terminalReport } from '../../src/report/terminal.ts';
import { CallTally, mergeCalls } from '../../src/measure/load/call-tally.ts';
import { simulateSystem } from '../../src/studies/configured/simulate-system.ts';
import type { SystemCost } from '../../src/studies/configured/simulate-system.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

const config = fileURLToPath(new URL('../fixtures/configs/calls.config.mjs', import.meta.url));

function simulated(workload: string, readShare = 0.5): Promise<SystemCost> {
  const [system = expect.unreachable()] = describeSystems({ raft: {} });
  const load = { workload, own: { config, text: '', readShare }, sizes: { keyBytes: 8, valueBytes: 8, keys: 1 } };
  return simulateSystem({ ...load, system, voters: 3, seed: 1, times: { electionTimeoutMs: 100, heartbeatMs: 10 } });
}

test('a workload in the form of fuzz runs its mutations and queries, and its refusals are counted by type', async () => {
  const { calls = [] } = await simulated('shop');
  expect(calls.map(({ type, isRead, refused, count, p50Ms }) => [type, isRead, refused / count, p50Ms])).toEqual([
    ['add', false, 0, 2],
    ['sell', false, 1, 2],
    ['items', true, 0, 2],
    ['price', true, 1, 2],
  ]);
  expect(calls.reduce((sum, { count }) => sum + count, 0)).toBe(100);
});

test('the reads of a workload without read are listed as barriers', async () => {
  const { calls = [] } = await simulated('barriers');
  expect(calls.map(({ type }) => type)).toEqual(['', 'barrier']);
  const older = sampleResult();
  const document = reportDocument({ measured: { ...older, cells: older.cells.map((cell) => ({ ...cell, calls })) } });
  expect(markdownReport(document)).toContain('A read barrier runs no query. To measure a query');
});

test('the types beyond the first twenty are counted together', async () => {
  const { calls } = await simulated('endless', 0);
  expect(calls).toHaveLength(21);
  expect(calls).toContainEqual(expect.objectContaining({ type: '(other types)', count: 80 }));
});

test('a TypeError of a mutation is a refusal, of which the report warns', async () => {
  const { calls = [] } = await simulated('validating', 0);
  expect(calls.map(({ refused, count }) => refused / count)).toEqual([0, 1, 1]);
  const older = sampleResult();
  const document = reportDocument({ measured: { ...older, cells: older.cells.map((cell) => ({ ...cell, calls })) } });
  expect(markdownReport(document).match(/Warning: .* threw .*?\./gu)).toEqual([
    'Warning: validate threw TypeError: the amount must be a number.',
  ]);
});

test('a function gets the id in its second argument, also if that has a default', async () => {
  expect(await simulated('the id', 0)).toMatchObject({ calls: [{ type: 'got 100', count: 100 }] });
});

test.each([
  ['no JSON', 0, /The state may contain only/u],
  ['unknown command', 0.5, /type is "ad" \(allowed: add, sell, validate, divide\)/u],
  ['unknown query', 0.5, /lacks the query "item"/u],
  ['no query', 0.5, /read must return an object with the "type" of a query/u],
  ['broken query', 0.5, /the query "broken" threw TypeError/u],
  ['a parameter of its own', 0, /the second argument is \{ id \}/u],
  ['earlier calls', 0.5, /only fuzz has client and calls/u],
  ['refused queries', 1, /the query "price" threw Error: injected/u],
])('the workload "%s" is faulty', async (workload, readShare, text) => {
  await expect(simulated(workload, readShare)).rejects.toMatchObject({
    of: 'workload',
    message: expect.stringMatching(text) as string,
  });
});

test('every format shows the calls of several measurements, added up by type', () => {
  const measurement = (isRefused: boolean) => {
    const tally = new CallTally();
    for (const isRead of [true, false, false])
      tally.add({ body: new Uint8Array(0), isRead, call: { type: '<seat>', isRefused: isRefused && !isRead } }, isRead ? 1 : 2);
    return tally.samples();
  };
  const calls = mergeCalls([measurement(true), measurement(false)], 0.5);
  const older = sampleResult();
  const document = reportDocument({ measured: { ...older, cells: older.cells.map((cell) => ({ ...cell, ...calls })) } });
  expect(terminalReport(document, 200)).toMatch(
    / <seat> +8\.00\/s +2\.00\sms +2\.00\sms +50\s%\n.* read <seat> +4\.00\/s +1\.00\sms .* 0\s%/u,
  );
  expect(markdownReport(document)).toMatch(/\| 8\.00\/s \|.* 50\s% \|/u);
  expect(htmlReport(document)).toContain('read &#60;seat&#62;');
  expect(markdownReport(reportDocument({ measured: older }))).not.toContain('Types of calls');
});
