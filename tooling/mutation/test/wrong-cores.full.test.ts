import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { plan } from '@quorate/conformance';
import { coreManifest, coreSuite } from '@quorate/conformance/core';
import { afterAll, expect, test } from 'vitest';
import { applyMutant } from '../apply-mutant.mjs';
import { bundleCore, loadCore, readWrongCores, root } from '../wrong-cores/collection.mjs';
import { harmOf } from '../wrong-cores/harm.mjs';
import { verdictOn } from '../wrong-cores/verdict.mjs';

const folder = mkdtempSync(join(tmpdir(), 'wrong-cores-'));
afterAll(() => rmSync(folder, { recursive: true }));

const wrongCores = readWrongCores();
const sample = ['raft-read-confirmed-by-older-round', 'multi-paxos-accepted-before-sync', 'zab-ack-before-sync'];

test('every mistake still fits the sources', () => {
  const known = new Map();
  expect(wrongCores.filter((wrong) => applyMutant(root, wrong, known).problem !== undefined)).toEqual([]);
});

test.for(sample)('%s does harm, and check finds it', async (id) => {
  const wrong = wrongCores.find((one) => one.id === id);
  if (wrong === undefined) throw new Error(`${id} is not among the wrong cores`);
  const parts = await bundleCore(wrong, folder);
  expect(harmOf(await loadCore(parts), wrong.story)).toBeDefined();
  expect(verdictOn(parts)).toMatchObject({ status: 1, verdict: 'violations' });
});

test.for([true, false])(
  'with checkQuorum %s, the suite runs the cases about a lost quorum or says why not',
  async (checkQuorum) => {
    const kind = await loadCore(await bundleCore({ id: `raft-${checkQuorum}`, area: 'raft', options: { checkQuorum } }, folder));
    const cases = plan(coreSuite({ kind, settleMs: 500, impossible: () => [] }), coreManifest(kind));
    const lostQuorum = cases.filter(({ title }) => title.startsWith('tells a leader'));
    expect(lostQuorum.map(({ title }) => title.includes('without checkQuorum'))).toEqual([!checkQuorum, !checkQuorum]);
  },
);

test('the suite gives no learner to a core that cannot change its members', async () => {
  const raft = await loadCore(await bundleCore({ id: 'raft', area: 'raft' }, folder));
  const learners: number[] = [];
  const create: typeof raft.create = (setup) => {
    learners.push(...setup.genesis.learners);
    return raft.create(setup);
  };
  const kind = { ...raft, abilities: { ...raft.abilities, reconfigure: false }, create };
  const cases = plan(coreSuite({ kind, settleMs: 500, impossible: () => [] }), coreManifest(kind));
  const chosen = cases.filter(
    ({ title, skipped }) => !skipped && /learners|suspicion|tells a leader|links \(seed 1\)/u.test(title),
  );
  for (const { run } of chosen) await run();
  expect([chosen.length, learners]).toEqual([3, []]);
});
