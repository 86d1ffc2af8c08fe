import type { CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import type { Action, Plan } from '@quorate/simulator';
import { zab } from '@quorate/zab';
import { describe, expect, test } from 'vitest';
import { nodeCrc32 } from '../../src/node-crc32.ts';
import { baselinePlan } from '../../src/injected-bugs/baseline-plan.ts';
import { protocolNamed } from '../../src/protocols.ts';
import type { ProtocolUnderTest } from '../../src/protocols.ts';
import { planOf, runSeed } from '../../src/run-seed.ts';
import { plansWith } from '../fixtures/plans-with.ts';

const maxDrift = 0.2;

describe.each(Object.entries({ raft, 'multi-paxos': multiPaxos, zab }))('%s with leases', (name, factory) => {
  const plain = protocolNamed(name) as ProtocolUnderTest;

  function run(plan: Plan, hasLeases = true): { violations: readonly string[]; leased: number } {
    const { electionTimeoutMs, heartbeatMs } = plan;
    const lease = { durationMs: Math.max(2 * heartbeatMs, electionTimeoutMs / 2), maxDrift };
    const core = factory({ electionTimeoutMs, heartbeatMs, ...(hasLeases && { lease }) }) as unknown as CoreKind<never>;
    let leased = 0;
    const { violations } = runSeed({
      protocol: { ...plain, core: () => core },
      // The invariants of this variant count majorities.
      plan: { ...plan, variant: 0.999 },
      crc32: nodeCrc32,
      watch: () => [
        { drained: (_member, { reads }) => void (leased += reads.filter(({ method }) => method === 'lease').length) },
      ],
    });
    return { violations: violations.map(({ invariant }) => invariant), leased };
  }

  test('stays linearizable under faults and membership changes', () => {
    const [plan = expect.unreachable()] = plansWith(
      (seed) => planOf(plain, seed, 4),
      ({ enabled, voters }) => voters > 2 && enabled.includes('reconfigure'),
      1,
    );
    const { violations, leased } = run({ ...plan, realCodec: true, actions: plan.actions.flatMap(withinBound) });
    expect(violations).toEqual([]);
    expect(leased).toBeGreaterThan(0);
  });

  /** Member 1 leads. Its clock slows down, and its frames no longer reach the other members, but still its clients. */
  function slowLeader(rate: number): Plan {
    const fault = { atMs: 1000, member: 0, peer: 1, forMs: 2500 };
    const actions: Action[] = [
      { ...fault, atMs: 700, kind: 'transfer', amount: 0 },
      { ...fault, kind: 'clock-rate', amount: rate },
      { ...fault, kind: 'split', amount: 0 },
    ];
    const workload = { clients: 12, operationsPerSecond: 40, keys: 1 };
    return baselinePlan(planOf(plain, 2, 4), { actions, workload, idleMs: 10_000 });
  }

  test('gives stale reads only if a clock exceeds the drift bound', () => {
    expect(run(slowLeader(0.01)).violations).toContain('linearizable');
    expect(run(slowLeader(1 - maxDrift)).violations).toEqual([]);
    expect(run(slowLeader(0.01), false).violations).toEqual([]);
  });
});

function withinBound(action: Action): Action[] {
  if (action.kind === 'clock-jump') return [];
  return [action.kind === 'clock-rate' ? { ...action, amount: action.amount < 1 ? 1 - maxDrift : 1 + maxDrift } : action];
}
