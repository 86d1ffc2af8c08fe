import { expect, test } from 'vitest';
import { markdownReport } from '../../src/report/markdown.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import type { BenchResult } from '../../src/report/result/bench-result.ts';
import { sampleGroups } from '../fixtures/sample-groups.ts';

function textOf(measured: BenchResult): string {
  return markdownReport(reportDocument({ measured })).replaceAll(/[^\S\n]+/gu, ' ');
}

test.each([
  '| share of a core, per process | ZAB | 1.5 % | 1 % | 1.50 |',
  '| 1000 groups | Raft | 80.0 KiB | 41 | 42 |',
  '| 100 plain members | Raft | 400 KiB | 40 | 2200 |',
  '| CPU per write | Raft | 0.250 ms | 1.00 ms | 0.250 | (0.25–0.25) | writes failed |',
  '| syncs per write | Multi-Paxos | 0.0100 | 0.500 | 0.0200 |',
  '| CPU per write | Raft | 1.10 ms | 1.00 ms | 1.10 |',
  '| Raft | 333 | 700 ms | 1500 ms |',
  '| Oregon | Virginia | 168 ms | 171 ms (175) | 171 ms (175) | 171 ms (175) |',
  '| ZAB | 67 | 280 ms | 1800 ms |',
  '| ZAB | 24 % | 25 % | 2000 ms | 900 | 0 |',
])('the report of many groups has the row %s', (row) => {
  expect(textOf(sampleGroups())).toContain(row);
});

test('the report of many groups leaves out a protocol that ended before its first figure', () => {
  const text = textOf(sampleGroups([{ protocol: 'raft', footprints: {}, idle: [], single: [], busy: [] }]));
  expect(text).toContain('Across regions');
  expect(text).not.toMatch(/Real processes|NaN/u);
});
