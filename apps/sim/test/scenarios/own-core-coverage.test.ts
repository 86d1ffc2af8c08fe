import { raft } from '@quorate/raft';
import { Fuzzer } from '@quorate/testing/internal';
import { crc32 } from '@quorate/interface';
import type { CoreKind } from '@quorate/interface';
import type { Action } from '@quorate/simulator';
import { expect, test } from 'vitest';
import { configMarksOf, Coverage } from '../../src/coverage.ts';
import { decorateCore } from '../../src/injected-bugs/decorate.ts';

const kind = raft() as unknown as CoreKind<never>;

test('elections, transfers and rival leaders are counted for a core without trace events', () => {
  const silent = (timing: { electionTimeoutMs: number; heartbeatMs: number }) =>
    decorateCore(raft(timing), (core) => ({ drain: (now) => ({ ...core.drain(now), trace: [] }) }));
  const fuzzer = new Fuzzer({
    state: { name: 'counter', initial: { total: 0 }, apply: (state: { total: number }) => (state.total += 1) },
    command: () => 'add',
    protocols: [{ name: 'silent', core: silent }],
  });
  const protocol = fuzzer.protocolOf(1);
  const coverage = new Coverage();
  const atLeader = { member: 0, forMs: 3000, amount: 0 };
  const actions: Action[] = [
    { ...atLeader, atMs: 2000, kind: 'transfer', peer: 1 },
    { ...atLeader, atMs: 2500, kind: 'transfer', peer: 2 },
    { ...atLeader, atMs: 3000, kind: 'pause', peer: 1 },
  ];
  const plan = { ...fuzzer.planOf(protocol, 1, 6), voters: 3, actions, calls: [] };
  fuzzer.run(protocol, plan, { crc32, watch: (scene) => [coverage.observer(scene)] });
  expect(coverage.counts['leader elected']).toBeGreaterThanOrEqual(3);
  expect(coverage.counts['leadership transferred']).toBeOneOf([1, 2]);
  expect(coverage.counts['two leaders at once']).toBeGreaterThan(0);
});

const duties = 'duties of a cut-off leader ended in time';
const standby = 'standby chosen for a dead voter';

test.each([
  ['has no membership changes', { abilities: { ...kind.abilities, reconfigure: false } }, [standby]],
  ['needs all voters', { votersNeeded: (voters: number) => voters }, [duties, standby]],
  [
    'has a fixed leader',
    { abilities: { ...kind.abilities, failover: false } },
    [
      'leadership transferred',
      'snapshot installed while the leader changed',
      'two leaders at once',
      duties,
      standby,
      'slow leader handed over',
    ],
  ],
])('a report leaves out the points that a core cannot reach if it %s, unless another core can', (_what, declared, points) => {
  const own = { ...kind, ...declared };
  const all = configMarksOf([kind]);
  expect(all.filter((point) => !configMarksOf([own]).includes(point))).toEqual(points);
  expect(configMarksOf([own, kind])).toEqual(all);
});
