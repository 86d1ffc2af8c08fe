import { expect, test } from 'vitest';
import { shapedPlan } from '../../src/shrink/plan-shape.ts';
import { anySubjectOf, runPlan } from '../../src/subject.ts';

/** Returns the first plans of a workload in which another program holds files. */
function firstOnWindows(workload: string, seconds: number) {
  const subject = anySubjectOf({ protocol: 'raft', workload }, undefined);
  const plans = Array.from({ length: 50 }, (_, i) => subject.planOf(i + 1, seconds)).filter(
    ({ disk }) => (disk.windows?.heldFiles ?? 0) > 0,
  );
  return { subject, plans, plan: plans[0] ?? expect.unreachable('no seed draws Windows') };
}

test.each(['kv', 'groups'])('a killed process of %s starts again under the rules of Windows', async (workload) => {
  const { subject, plan } = firstOnWindows(workload, 2);
  const kill = { kind: 'kill', atMs: 1500, member: 1, peer: 0, forMs: 100, amount: 0 } as const;
  expect(await runPlan(subject, { ...plan, actions: [kill], nodeActions: [] })).toMatchObject({
    violations: [],
    faults: { kill: 1 },
  });
});

test('a member repairs itself under the rules of Windows', async () => {
  const { subject, plans } = firstOnWindows('lifecycle', 5);
  const nodeActions = [1, 2, 3, 4].map((id) => ({ id, atMs: 1000 * id, kind: 'flip', forMs: 0 }));
  let repairs = 0;
  for (const plan of plans) {
    const { violations, marks } = await runPlan(subject, { ...plan, nodeActions });
    expect(violations).toEqual([]);
    repairs += marks['old data set aside'];
  }
  expect(repairs).toBeGreaterThan(0);
});

test('a saved plan keeps the rules, and is checked', () => {
  const { plan } = firstOnWindows('kv', 1);
  expect(shapedPlan(plan)).toEqual({ plan, unknown: [] });
  expect(shapedPlan({ ...plan, disk: { windows: true } })).toEqual({ problem: 'plan.disk.windows must be an object' });
});
