import type { Plan } from '@quorate/simulator';

/** Returns a plan without the scrub, states on disk and deploys. */
export function withoutFeatures({ scrubIntervalMs: _scrub, engines: _engines, program: _program, ...plan }: Plan): Plan {
  return plan;
}

/**
 * Reduces a plan to three voters with ordinary disks and links, and no faults other than those in `change`, so that a bug shows
 * up reliably.
 */
export function baselinePlan(plan: Plan, change: Partial<Plan> = {}): Plan {
  return {
    ...withoutFeatures(plan),
    ...(plan.nodes === undefined && { spares: 0 }),
    voters: 3,
    learners: 0,
    delivery: 'fifo',
    realCodec: false,
    electionTimeoutMs: 150,
    heartbeatMs: 50,
    snapshotCount: 1000,
    segmentBytes: 65_536,
    limits: {},
    network: { ...plan.network, delayMs: 0.5, jitterMs: 0.5 },
    loop: { inputsPerTurn: 64, turnMs: 0.05, lookMs: 0 },
    disk: { sectorBytes: 512, writeMs: 0.05, syncMs: 1, tornSectors: 0 },
    workload: { clients: 4, operationsPerSecond: 100, keys: 5 },
    atlas: [],
    wipesMajority: false,
    enabled: [],
    actions: [],
    ...change,
  };
}
