import { execFile } from 'node:child_process';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { applyMutant } from '../apply-mutant.mjs';
import { readCatalogue } from '../catalogue.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));

test.for([
  ['raft-commit-old-term', 'isolate'],
  ['raft-leader-counts-unsynced', 'isolate', 'stall'],
  ['zab-ack-ld-before-sync', 'isolate'],
  ['zab-diff-without-trunc', 'isolate'],
  ['zab-votes-by-zxid-first', 'isolate', 'reconfigure'],
  ['multi-paxos-lowest-vote-wins', 'isolate'],
  ['multi-paxos-notice-without-ballot', 'isolate'],
])('the exploration finds %s within 10 s of CPU time', async ([id, ...faults], { annotate }) => {
  const mutant = readCatalogue().find((entry) => entry.id === id);
  if (mutant === undefined) throw new Error(`${id} is not in the catalogue`);
  const { problem, ...mutated } = applyMutant(root, mutant);
  expect(problem).toBeUndefined();
  const args = [join(root, 'tooling/mutation/explore-mutant.mjs'), mutant.area, ...faults];
  const env = { ...process.env, QUORATE_MUTANT: JSON.stringify(mutated) };
  const { stdout } = await promisify(execFile)(process.execPath, args, { env });
  const { found, replayed, cpuSeconds } = JSON.parse(stdout) as { found: string; replayed: string; cpuSeconds: number };
  await annotate(`${cpuSeconds.toFixed(1)} s, ${found}`);
  expect(found).toMatch(/^after "\+\d+ .*": expectation failed/u);
  expect(replayed).toBe(found);
  expect(cpuSeconds).toBeLessThan(10);
});
