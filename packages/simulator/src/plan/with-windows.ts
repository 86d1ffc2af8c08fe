import { createRandomSource, drawKinds } from '../random-source.ts';
import type { Plan } from './plan.ts';

/** Gives the disks the rules of Windows with this probability. In half of those plans, another program also holds new files. */
export function withWindows(plan: Plan, probability = 0.3): Plan {
  const next = createRandomSource(plan.seed).stream(drawKinds.diskError);
  if (next() >= probability) return plan;
  return { ...plan, disk: { ...plan.disk, windows: { heldFiles: next() < 0.5 ? 0.1 : 0 } } };
}

/** Returns the plan with the rules of POSIX. */
export function withoutWindows(plan: Plan): Plan {
  const { windows, ...disk } = plan.disk;
  return windows === undefined ? plan : { ...plan, disk };
}
