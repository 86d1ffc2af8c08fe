// @module-tag large
import { expect, test } from 'vitest';
import { baselinePlan } from '../../src/injected-bugs/baseline-plan.ts';
import { protocolNamed } from '../../src/protocols.ts';
import type { ProtocolUnderTest } from '../../src/protocols.ts';
import { planOf, runSeed } from '../../src/run-seed.ts';

// This plan came from shrinking, so `peer` names a member of the original, larger cluster.
const copies = { atMs: 1500, kind: 'older-copy', member: 1, peer: 7, forMs: 1500, amount: 0.71 } as const;

test.each([
  ['has no effect on a single member', 1, 0, 'live'],
  ['on all members cannot be detected', 2, 1, 'divided'],
  ['on two members is rejected by the third', 3, 1, 'live'],
])('a stale data directory %s', (_what, voters, struck, ending) => {
  const protocol = protocolNamed('raft') as ProtocolUnderTest;
  const refused: string[] = [];
  const {
    violations,
    faults,
    ending: found,
  } = runSeed({
    protocol,
    plan: baselinePlan(planOf(protocol, 1, 5), { voters, actions: [copies] }),
    watch: () => [{ ended: ({ id }, { code }) => void (code === 'E_DATA_OLD' && refused.push(`n${id}`)) }],
  });
  expect({ violations, struck: faults['older-copy'], ending: found }).toEqual({ violations: [], struck, ending });
  expect(new Set(refused).size).toBe(voters === 3 ? 2 : 0);
});
