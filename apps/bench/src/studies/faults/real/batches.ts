import type { RealPlan } from './real-run.ts';

/** The clusters that run at a time. They mostly wait, and they start together, so that no start disturbs a measurement. */
const batchSize = 3;

type Planned = Pick<RealPlan, 'steps'>;

/**
 * Divides the plans, in their order, into batches that run at a time. A cluster with a CPU limit runs alone: the limited member gets
 * 10 ms of wall time, and whatever other clusters take of that time costs the member ten times as much.
 */
export function batchesOf<Plan extends Planned>(plans: readonly Plan[]): Plan[][] {
  const batches: Plan[][] = [];
  for (const plan of plans) {
    const last = batches.at(-1);
    if (last === undefined || last.length === batchSize || [...last, plan].some(limitsCpu)) batches.push([plan]);
    else last.push(plan);
  }
  return batches;
}

function limitsCpu({ steps }: Planned): boolean {
  return steps.some(([, name]) => name === 'limit-cpu');
}
