import { expect, test } from 'vitest';
import { partsSection } from '../../src/report/sections/parts.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

test.each([
  ['mine, codec mine', '"mine","tcp"'],
  ['raft, codec mine', '"raft, codec of mine","tcp"'],
])('the table of systems labels the protocol "%s"', (protocol, row) => {
  const sample = sampleResult();
  const cells = sample.cells.slice(0, 1).map((cell) => ({ ...cell, system: { ...cell.system, name: 'mine', protocol } }));
  expect(JSON.stringify(partsSection({ ...sample, cells, groups: [] }))).toContain(row);
});
