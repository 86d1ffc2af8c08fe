import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { NodeAction, Plan } from '@quorate/simulator';

/** Gives a plan for nodes `factor` times as many calls, and rolling upgrades of which half are rolled back. */
export function heavyPlan(plan: Plan, factor: number): Plan {
  const next = createRandomSource(plan.seed).stream(drawKinds.nodes, 5);
  // The restarts come on top of the faults. With all of them, most calls would fail, and a failed call checks little.
  const isKept = (): boolean => next() < 0.5;
  const { nodeActions = [] } = plan;
  const actions: NodeAction[] = nodeActions.filter(isKept);
  for (let atMs = 1000 + next() * 1000; atMs < plan.chaosMs;) {
    const forMs = 2000 + next() * 3000;
    actions.push({
      id: nodeActions.length + actions.length,
      atMs,
      kind: next() < 0.5 ? 'upgrade' : 'upgrade-and-roll-back',
      forMs,
    });
    atMs += forMs + 1000 + next() * 2000;
  }
  return {
    ...plan,
    workload: { ...plan.workload, operationsPerSecond: factor * plan.workload.operationsPerSecond },
    actions: plan.actions.filter(isKept),
    nodeActions: actions.toSorted((a, b) => a.atMs - b.atMs),
  };
}
