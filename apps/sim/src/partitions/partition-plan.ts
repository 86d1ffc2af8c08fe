import { createRandomSource } from '@quorate/simulator';
import { drawKinds, referencePlan } from '@quorate/simulator/internal';
import type { Plan } from '@quorate/simulator';
import { pick } from '../workloads/pick.ts';

/** A variant that gives all built-in protocols their default options. Without pre-votes or damping, outsiders can depose any leader. */
export const defaultVariant = 0.555;

/** Returns a plan of three or five voters without faults of its own, so that only the partition can delay a write. */
export function partitionPlan({ seed, chaosMs, delivery, realCodec }: Plan): Plan {
  const next = createRandomSource(seed).stream(drawKinds.plan, 300);
  const plan = referencePlan(seed, chaosMs);
  return {
    ...plan,
    voters: pick([3, 5, 5, 5], next()),
    delivery,
    realCodec,
    electionTimeoutMs: 1000,
    heartbeatMs: pick([100, 200, 300], next()),
    variant: defaultVariant,
    // The longest of these outlasts the time limit, so a protocol cannot rely on the end of silent links.
    idleMs: pick([1250, 5000, 20_000], next()),
    network: { ...plan.network, delayMs: pick([0.25, 2, 20], next()), jitterMs: pick([0.05, 2], next()) },
    workload: { clients: 2, operationsPerSecond: 2, keys: 3 },
  };
}
