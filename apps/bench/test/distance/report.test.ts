import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { buildGroup } from '../../src/measure/build-group.ts';
import { htmlReport } from '../../src/report/html/html-report.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import type { BenchResult } from '../../src/report/result/bench-result.ts';
import type { Cell } from '../../src/report/result/cell.ts';
import { distanceColumns } from '../../src/report/sections/distance.ts';
import { pointsOf } from '../fixtures/compare-points.ts';

const tiny = JSON.parse(readFileSync(new URL('../fixtures/tiny-result.json', import.meta.url), 'utf8')) as BenchResult;

/** A result with one cell at each point. Its clients measure 100 ms, and virtual time predicts the given figures. */
function documentOf(flags: string, predictedMs: readonly number[] = []) {
  const base = tiny.cells[0] ?? expect.unreachable();
  const cells = pointsOf(flags).map(({ members, valueBytes, distance }, i): Cell => ({
    ...base,
    id: `cell-${i}`,
    system: { ...base.system, members, ...(distance && { distance }) },
    workload: { ...base.workload, valueBytes },
    ...(distance && { clients: distance.clients.map((site) => ({ site, p50Ms: 100, p99Ms: 120 })) }),
    ...(predictedMs.length > 0 && { prediction: { p50Ms: predictedMs, syncMs: 1 } }),
  }));
  const groups = cells.map((cell) => buildGroup({ id: cell.id, text: cell.id }, [cell]));
  return reportDocument({ measured: { ...tiny, cells, groups, failovers: [], warnings: [] } });
}

it('judges the prediction by the figures of each site', () => {
  const flags = '--round-trips FILE --client-sites Tokyo,Oregon';
  const close = markdownReport(documentOf(flags, [90, 104]));
  expect(close).toContain('predicted 0.90 to 1.04 times the measured median latency, and was within 10 % in 2 of 2 cases');
  expect(close).toContain('with the leader in Virginia and clients in Tokyo and Oregon');
  expect(close).not.toContain('wait for a CPU');
  const far = markdownReport(documentOf(flags, [50, 104]));
  expect(far).toContain('in 1 of 2 cases');
  expect(far).toContain('wait for a CPU');
  expect(far).toMatch(/Tokyo .*50\.0\sms .*100\sms .*120\sms .*0\.50/u);
  expect(markdownReport(documentOf(flags))).toContain('No latency was predicted.');
});

it('has a table and charts for each sweep, and every point in the summary', () => {
  const document = documentOf('--members 3,5,7 --value-bytes 16,1024');
  const { blocks = [] } = document.sections.find(({ id }) => id === 'sweeps') ?? {};
  const tables = blocks.flatMap((block) => (block.kind === 'table' ? [`${block.caption}: ${block.rows.length}`] : []));
  expect(tables.map((text) => text.replaceAll(/\s/gu, ' '))).toEqual([
    'By members: put, values of 16 B: 3',
    'By members: put, values of 1 KiB: 3',
    'By value size: put, 3 members: 2',
    'By value size: put, 5 members: 2',
    'By value size: put, 7 members: 2',
  ]);
  expect(blocks.filter(({ kind }) => kind === 'figures')).toHaveLength(5);
  expect(htmlReport(document)).not.toContain('NaN');
  const speed = document.sections[0]?.blocks.find((block) => block.kind === 'question');
  expect(new Set(speed?.groups.map(({ label }) => label)).size).toBe(6);
});

it('gives a CSV file the distance, and no columns without one', () => {
  const { system } = tiny.cells[0] ?? expect.unreachable();
  const distance = pointsOf('--round-trips FILE --placement Tokyo,Oregon,Oregon')[0]?.distance ?? expect.unreachable();
  expect(distanceColumns(system)).toEqual({});
  expect(distanceColumns({ ...system, distance, protocolOptions: { preVote: false } })).toEqual({
    protocolOptions: 'preVote=false',
    longestRoundTripMs: 89,
    placement: 'Tokyo,Oregon,Oregon',
    leaderSite: 'Tokyo',
    clientSites: 'Tokyo',
  });
});

it('has neither section for one point without a distance', () => {
  expect(documentOf('--members 3').sections.filter(({ id }) => ['distance', 'sweeps'].includes(id))).toEqual([]);
});
