import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { expect, test } from 'vitest';
import { fuzz } from '../../src/index.ts';
import type { FuzzProtocol } from '../../src/index.ts';
import { Fuzzer } from '../../src/fuzz/fuzzer.ts';

const counter = {
  state: { name: 'counter', initial: { total: 0 }, apply: (state: { total: number }) => (state.total += 1) },
  command: () => 'add',
};

function plansOf(core: FuzzProtocol['core']) {
  const fuzzer = new Fuzzer({ ...counter, protocols: [{ core }] });
  return Array.from({ length: 60 }, (_, seed) => fuzzer.planOf(fuzzer.protocolOf(seed), seed, 4));
}

const faultsOf = (core: FuzzProtocol['core']) => new Set(plansOf(core).flatMap(({ actions }) => actions.map(({ kind }) => kind)));
const flexible: FuzzProtocol['core'] = (timing) => multiPaxos({ ...timing, q1Size: 4, q2Size: 2 });
const withoutChanges: FuzzProtocol['core'] = (timing) => ({
  ...zab(timing),
  abilities: { ...zab().abilities, reconfigure: false },
});

test('a core without membership changes meets every fault but those, and the result names them', async () => {
  const faults = faultsOf(withoutChanges);
  expect([...faultsOf(zab)].filter((kind) => !faults.has(kind)).toSorted()).toEqual(['dead-voter', 'reconfigure']);
  // With all abilities, this seed expects a standby to replace a dead voter.
  const { leftOut } = await fuzz({ ...counter, protocols: [{ name: 'mine', core: withoutChanges }], firstSeed: 12, seeds: 1 });
  expect(leftOut).toEqual(['with mine, the faults reconfigure, dead-voter: it does not support membership changes']);
});

test('flexible quorums get the cluster sizes that they fit, and need not recover with only a majority', async () => {
  expect(new Set(plansOf(flexible).map(({ voters }) => voters))).toEqual(new Set([4, 5]));
  const { leftOut } = await fuzz({ ...counter, protocols: [{ core: flexible }], seeds: 4, seconds: 1 });
  expect(leftOut).toContainEqual(expect.stringContaining('recovery with only a majority'));
  expect(leftOut).toContainEqual(expect.stringContaining('clusters of 3: q1Size 4'));
});

test('the built-in protocols leave nothing out', () => {
  expect(new Fuzzer(counter).leftOut()).toEqual([]);
});

test('a core that accepts no simulated cluster size is refused', async () => {
  const core: FuzzProtocol['core'] = (timing) => ({ ...raft(timing), votersProblem: () => 'it needs nine' });
  await expect(fuzz({ ...counter, protocols: [{ core }] })).rejects.toThrow(/^E_USAGE: .*1 to 7 voters.*it needs nine/u);
});

test('a core without membership changes runs only on its voters', () => {
  const others = (core: FuzzProtocol['core']) =>
    plansOf(core).filter(
      ({ voters, learners, spares = 0, actions }) =>
        learners + spares > 0 || actions.some(({ member, peer }) => Math.max(member, peer) > voters),
    );
  expect(others(zab)).not.toEqual([]);
  expect(others(withoutChanges)).toEqual([]);
});
