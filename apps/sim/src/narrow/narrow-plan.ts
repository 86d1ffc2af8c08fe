import { defaultReplicaLimits } from '@quorate/replica';
import { createRandomSource } from '@quorate/simulator';
import { drawKinds, referencePlan } from '@quorate/simulator/internal';
import type { FaultKind, Plan } from '@quorate/simulator';
import { defaultVariant } from '../partitions/partition-plan.ts';
import { pick } from '../workloads/pick.ts';

/** The checks of these loads assume a capacity that narrow links do not have. */
const loads: ReadonlySet<FaultKind> = new Set(['overload', 'large-reads']);

/**
 * Gives a plan the default timeouts and message sizes, with which one message can take longer than an election timeout. One plan in five
 * has no faults, so that only the links can depose its leader.
 */
export function narrowPlan(plan: Plan): Plan {
  const next = createRandomSource(plan.seed).stream(drawKinds.plan, 400);
  // Without a tail, a member that lags needs a snapshot.
  const core = { ...defaultReplicaLimits.core, ...pick([{}, { tailBytes: 0 }, { tailBytes: 0, memoryBytes: 65_536 }], next()) };
  const settings = {
    voters: Math.max(plan.voters, 2),
    // Only ordered links are paced.
    delivery: 'fifo',
    electionTimeoutMs: 1000,
    heartbeatMs: 100,
    snapshotCount: pick([20, 50, 1000], next()),
    segmentBytes: 65_536,
    limits: { snapshotGrowthBytes: 0, core },
    queueBytes: 67_108_864,
    network: { ...plan.network, delayMs: pick([0.25, 2, 20], next()) },
    workload: { clients: 2, operationsPerSecond: 10, keys: 3 },
  } as const;
  // The time limit of a plan with `catchUpMs` is for a small state.
  if (next() < 0.2 || plan.engines?.catchUpMs !== undefined)
    return { ...referencePlan(plan.seed, plan.chaosMs), ...settings, variant: defaultVariant };
  const enabled = plan.enabled.filter((kind) => !loads.has(kind));
  // The faults were drawn for shorter timeouts, and all of them together often leave no time for an election.
  const share = pick([0.25, 0.5, 1], next());
  return { ...plan, ...settings, enabled, actions: plan.actions.filter(({ kind }) => !loads.has(kind) && next() < share) };
}
