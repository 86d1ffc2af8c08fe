import { referencePlan } from '@quorate/simulator/internal';
import type { Action, Plan } from '@quorate/simulator';
import { shrinkPlan } from '@quorate/testing/seeds';
import { describe, expect, test } from 'vitest';
import { lifecyclePlan } from '../../src/lifecycle/lifecycle-plan.ts';
import { defaultVariant } from '../../src/partitions/partition-plan.ts';
import { shapedPlan } from '../../src/shrink/plan-shape.ts';
import { hasSlowMember, slowLeaderMark } from '../../src/slow-member.ts';
import { anySubjectOf, runPlan } from '../../src/subject.ts';
import { plansWith } from '../fixtures/plans-with.ts';

const slow: Action = { atMs: 2500, kind: 'stall', member: 0, peer: 1, forMs: 10_500, amount: 50, slows: 'member' };

function calmPlan(action: Action): Plan {
  const workload = { clients: 2, operationsPerSecond: 10, keys: 3 };
  return { ...referencePlan(1, 13_000), voters: 3, electionTimeoutMs: 300, variant: defaultVariant, workload, actions: [action] };
}

describe('a slow leader hands over', { timeout: 120_000 }, () => {
  test.each([
    ['raft', 'stall'],
    ['multi-paxos', 'delay'],
    ['zab', 'disk-slow'],
  ] as const)('with %s and a lasting %s', async (protocol, kind) => {
    const report = await runPlan(anySubjectOf({ protocol, workload: 'kv' }, undefined), calmPlan({ ...slow, kind }));
    expect(report).toMatchObject({ violations: [], ending: 'live', marks: { [slowLeaderMark]: 1 } });
  });

  test.each([
    ['zab', 'lifecycle', 'slow-process'],
    ['raft', 'lifecycle', 'slow-links'],
    ['multi-paxos', 'lifecycle', 'slow-disk'],
    ['raft', 'lifecycle-nodes', 'slow-process'],
  ])('with %s in %s and %s', async (protocol, workload, kind) => {
    const { engines: _, distancesMs: _distances, ...drawn } = lifecyclePlan(1, 1, workload !== 'lifecycle');
    // With this id, the fault strikes the leader.
    const nodeActions = [{ id: 1, atMs: 3000, kind, forMs: 14_000 }];
    const plan = { ...drawn, voters: 3, electionTimeoutMs: 500, heartbeatMs: 125, nodeActions };
    const report = await runPlan(anySubjectOf({ protocol, workload }, undefined), plan);
    expect(report).toMatchObject({ violations: [], ending: 'live', marks: { [slowLeaderMark]: 1 } });
  });
});

test.each([
  ['kv', 60],
  ['mutations', 20],
  ['groups', 8],
  ['shards-heavy', 15],
  ['lifecycle', 30],
  ['lifecycle-nodes', 30],
])('the default seeds of %s draw a slow member, which a plan file keeps', (workload, seconds) => {
  const subject = anySubjectOf({ protocol: 'raft', workload }, undefined);
  for (const plan of plansWith((seed) => subject.planOf(seed, seconds), hasSlowMember, 3))
    expect(shapedPlan(JSON.parse(JSON.stringify(plan)))).toEqual({ plan, unknown: [] });
});

test.each([{ slows: 'leader' }, { kind: 'kill' }])('a plan file with a slow member and %j is refused', (change) => {
  expect(shapedPlan({ seed: 1, chaosMs: 1, actions: [{ ...slow, ...change }] })).toEqual({
    problem: expect.stringContaining('plan.actions[0].slows'),
  });
});

test('the shrinker shortens a slow member that a failure needs', async () => {
  const { plan } = await shrinkPlan(calmPlan(slow), { stillFails: hasSlowMember, mostRuns: 100 });
  expect(plan.actions).toEqual([{ ...slow, forMs: 20 }]);
});
