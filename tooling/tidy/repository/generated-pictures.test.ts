import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { faultNetwork } from '../../../apps/bench/src/report/answer/fault-network.ts';
import { drawNetwork } from '../../../apps/bench/src/report/chart/draw-network.ts';
import { faultCases } from '../../../apps/bench/src/studies/faults/fault-cases.ts';
import { partitions } from '../../../tests/integration/test/partitions/partitions.ts';
import { sequenceDiagram } from '../src/documents/sequence-diagram.ts';
import { root } from '../src/repository-files.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const protocols = 'docs/concepts/protocols.md';

const sequences = ['Raft', 'Multi-Paxos', 'ZAB'].flatMap((title) => {
  const core = title.toLowerCase();
  const trace = read(`packages/${core}/test/golden/diagrams.txt`);
  return ['election', 'write', 'recovery'].map((name) => ({
    page: protocols,
    name: `${name}-${core}`,
    svg: sequenceDiagram(trace, name, title),
  }));
});
const tested = partitions.map((partition) => ({
  page: protocols,
  name: `partitions/${partition.name.toLowerCase().replaceAll(' ', '-')}`,
  svg: drawNetwork(partition),
}));
const measured = Object.keys(faultCases).flatMap((name) => {
  const network = faultNetwork(name, 5);
  return network === undefined ? [] : [{ page: 'docs/guides/faults.md', name: `faults/${name}`, svg: drawNetwork(network) }];
});

test.each([...sequences, ...tested, ...measured])('$page shows the current $name', ({ page, name, svg }) => {
  const path = `docs/images/${name}.svg`;
  if (process.env['MODE'] === 'update') writeFileSync(join(root, path), `${svg}\n`);
  expect(read(path), 'the picture is stale: run "npm run docs:update"').toBe(`${svg}\n`);
  expect(read(page)).toContain(`(../images/${name}.svg)`);
});
