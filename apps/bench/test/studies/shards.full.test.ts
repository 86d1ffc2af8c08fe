import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { markdownReport } from '../../src/report/markdown.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import { runShards } from '../../src/studies/shards/run-shards.ts';
import { quietRun } from '../fixtures/bench-run.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

it('measures a space on processes and in virtual time, reports every figure, and leaves no files', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-bench-test-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const run = quietRun(directory);
  const sizes = { partitions: 4, dataBytes: 2 ** 18, inFlight: 6, virtualCallers: 6, virtualMs: 4000 };
  const plan = { ...sizes, rounds: 1, sliceMs: 50, settleMs: 0 };
  await runShards(run, { protocols: ['raft'], parts: ['processes', 'regions'], plan });
  expect([run.notMeasured, readdirSync(directory)]).toEqual([[], []]);
  const { shards = { plan, processes: [], regions: [] } } = run;
  expect(shards.processes).toMatchObject([{ partitions: 4, memory: [{ nodes: 3 }, { nodes: 6 }] }]);
  const { latencies = [], growth, orphanedMs } = shards.regions[0] ?? {};
  expect(
    latencies.map(({ transact, write, readTogether, read }) => [transact / write, readTogether / read].map(Math.round)),
  ).toEqual([
    [1, 2],
    [1, 2],
    [1, 2],
  ]);
  expect(growth?.splits).toBeGreaterThan(0);
  expect(growth?.failed).toBe(0);
  expect(orphanedMs).toBeGreaterThan(1000);
  const report = markdownReport(reportDocument({ measured: { ...sampleResult(), shards } }));
  expect(report).toMatch(/CPU per call.*SIGKILL.*Heap and buffers.*readTogether.*commands for each.*Splits.*locks are gone/su);
  expect(report).not.toMatch(/NaN|Infinity|undefined/u);
}, 120_000);
