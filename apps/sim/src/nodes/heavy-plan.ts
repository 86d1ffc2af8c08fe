import { createRandomSource, drawKinds } from '@quorate/simulator';
import type { NodeAction, Plan } from '@quorate/simulator';

/** Returns the workload that a heavy one is made from, and any other as it is. */
export function baseWorkload(name: string): string {
  return name === 'groups-heavy' ? 'groups' : name === 'shards-heavy' ? 'shards' : name;
}

/** Gives a plan for nodes `factor` times as many calls, and rolling upgrades of which half are rolled back. */
export function heavyPlan(plan: Plan, factor: number): Plan {
  const next = createRandomSource(plan.seed).stream(drawKinds.nodes, 5);
  const actions: NodeAction[] = [...(plan.nodeActions ?? [])];
  for (let atMs = 1000 + next() * 1000; atMs < plan.chaosMs;) {
    const forMs = 2000 + next() * 3000;
    actions.push({ id: actions.length, atMs, kind: next() < 0.5 ? 'upgrade' : 'upgrade-and-roll-back', forMs });
    atMs += forMs + 1000 + next() * 2000;
  }
  return {
    ...plan,
    workload: { ...plan.workload, operationsPerSecond: factor * plan.workload.operationsPerSecond },
    nodeActions: actions.toSorted((a, b) => a.atMs - b.atMs),
  };
}
