import type { MemberId } from '@quorate/interface';
import type { ReplicaLimits } from '@quorate/replica';
import { calmNetwork } from '../network/network-faults.ts';
import type { NetworkFaults } from '../network/network-faults.ts';
import type { EventLoopModel } from '../process.ts';
import { drawKinds, pick } from '../random-source.ts';
import type { RandomSource } from '../random-source.ts';
import { drawActions, scheduledKinds } from './draw-actions.ts';
import type { DiskPlan, Plan } from './plan.ts';
import { withLoad } from './with-load.ts';
import { withMemberChanges } from './with-member-changes.ts';
import { withScenarios } from './with-scenarios.ts';
import { withSlowMember } from './with-slow-member.ts';
import { withStaleDirectories } from './with-stale-directories.ts';

/** The arguments of {@link drawPlan}. */
export interface PlanChoice {
  readonly seed: number;
  readonly chaosMs: number;
  /** True if the protocol needs ordered, lossless links. Its `datagram` links then number their frames. */
  readonly needsFifo: boolean;
  /** If true, the plan has the seed's cluster, limits and delays, but no faults. Default false. */
  readonly calm?: boolean;
  /** The numbers of voters to choose from. Default: 1 to 7, most often 3 and 5. */
  readonly voterCounts?: readonly number[];
}

const memberCounts = [3, 5, 3, 5, 7, 3, 1, 2, 4, 5, 3, 6] as const;

/**
 * Draws a plan. Each seed enables its own subset of faults and uses its own small limits (swarm testing: Groce et al., ISSTA
 * 2012).
 *
 * @example
 * ```ts
 * const plan = drawPlan(createRandomSource(42), { seed: 42, chaosMs: 60_000, needsFifo: false });
 * console.log(plan.voters, plan.actions.length);
 * ```
 */
export function drawPlan(chance: RandomSource, choice: PlanChoice): Plan {
  const next = chance.stream(drawKinds.plan);
  const voters = pick(choice.voterCounts ?? memberCounts, next());
  const learners = voters < 6 && next() < 0.2 ? 1 : 0;
  const delivery = drawDelivery(chance, choice, next);
  const electionTimeoutMs = pick([150, 150, 300, 600], next());
  const enabled = scheduledKinds.filter(() => next() < 0.3);
  const atlas = drawDamageable(voters, next);
  const wipesMajority = next() < 0.02 && voters > 2;
  const base = {
    seed: choice.seed,
    voters,
    learners,
    delivery,
    realCodec: next() < 0.35,
    electionTimeoutMs,
    heartbeatMs: electionTimeoutMs / pick([3, 5, 10], next()),
    variant: next(),
    snapshotCount: Math.floor(5 + next() * (next() < 0.7 ? 45 : 2000)),
    segmentBytes: pick([4096, 8192, 16_384, 65_536], next()),
    limits: drawLimits(next),
    loop: drawLoop(next),
    network: drawNetwork(electionTimeoutMs, next),
    idleMs: pick([500, 1000, 2000, 5000], next()),
    queueBytes: next() < 0.2 ? 262_144 : 4_194_304,
    disk: drawDisk(next),
    workload: {
      clients: 2 + Math.floor(next() * 6),
      operationsPerSecond: pick([20, 50, 100, 200], next()),
      keys: pick([3, 5, 10, 30], next()),
    },
    chaosMs: choice.chaosMs,
    atlas,
    wipesMajority,
    enabled,
  } as const;
  if (choice.calm === true) return { ...base, atlas: [], wipesMajority: false, enabled: [], actions: [] };
  const loaded = withLoad(chance, { ...base, actions: drawActions(chance, base) });
  return withSlowMember(chance, withScenarios(chance, withMemberChanges(chance, withStaleDirectories(chance, loaded))));
}

/**
 * Returns a fixed plan with five voters and no faults. It is used to measure the simulator's speed, and supplies the defaults for
 * plan files.
 */
export function referencePlan(seed: number, chaosMs: number): Plan {
  return {
    seed,
    voters: 5,
    learners: 0,
    delivery: 'fifo',
    realCodec: seed % 4 === 0,
    electionTimeoutMs: 150,
    heartbeatMs: 50,
    variant: 0,
    snapshotCount: 1000,
    segmentBytes: 65_536,
    limits: {},
    loop: { inputsPerTurn: 64, turnMs: 0.1, lookMs: 0 },
    network: { ...calmNetwork(), delayMs: 0.25, jitterMs: 0.05 },
    idleMs: 2000,
    queueBytes: 4_194_304,
    disk: { sectorBytes: 512, writeMs: 0, syncMs: 0.5, tornSectors: 0 },
    workload: { clients: 8, operationsPerSecond: 100, keys: 50 },
    chaosMs,
    atlas: [],
    wipesMajority: false,
    enabled: [],
    actions: [],
  };
}

// Protocols that need ordered, lossless links use a separate draw. If it yields `datagram`, their links are numbered.
function drawDelivery(chance: RandomSource, { needsFifo }: PlanChoice, next: () => number): Plan['delivery'] {
  const isDatagram = needsFifo ? chance.draw(drawKinds.plan, 13) < 0.25 : next() < 0.4;
  return isDatagram ? 'datagram' : 'fifo';
}

function drawDamageable(voters: number, next: () => number): readonly MemberId[] {
  const maxDamaged = Math.floor((voters - 1) / 2);
  const members = Array.from({ length: voters }, (_, i) => i + 1);
  const chosen: MemberId[] = [];
  for (let count = 0; count < maxDamaged; count++) chosen.push(...members.splice(Math.floor(next() * members.length), 1));
  return chosen;
}

function drawLimits(next: () => number): Partial<ReplicaLimits> {
  const small = next() < 0.7;
  const windowMessages = 1 + Math.floor(next() * 4);
  const core = {
    uncommittedBytes: 65_536,
    windowBytes: pick([2048, 8192, 65_536], next()),
    windowMessages,
    memoryBytes: pick([0, 512, 4096, 65_536], next()),
    messageBytes: pick([256, 2048, 16_384], next()),
    tailBytes: pick([0, 256, 4096], next()),
  };
  const chunks = { snapshotChunkBytes: pick([64, 512, 4096], next()), snapshotPatienceMs: pick([200, 1000], next()) };
  return { snapshotGrowthBytes: 0, retryMs: 20, ...(small ? { core, ...chunks } : {}) };
}

function drawLoop(next: () => number): EventLoopModel {
  return {
    inputsPerTurn: pick([1, 2, 8, 64], next()),
    turnMs: pick([0, 0, 0.1, 1], next()),
    lookMs: pick([0, 0, 0, 0.01, 0.1], next()),
  };
}

function drawNetwork(electionTimeoutMs: number, next: () => number): NetworkFaults {
  const jitterMs = pick([0.1, 0.5, 2, electionTimeoutMs / 50], next());
  return { ...calmNetwork(), delayMs: pick([0.05, 0.5, 2], next()), jitterMs };
}

function drawDisk(next: () => number): DiskPlan {
  // A write usually goes to the page cache and returns at once; a sync rarely does.
  const inline = next() < 0.25;
  const cached = next() < 0.5;
  return {
    sectorBytes: next() < 0.5 ? 512 : 4096,
    writeMs: inline || cached ? 0 : 0.05,
    syncMs: inline ? 0 : pick([0.2, 1, 5], next()),
    tornSectors: next() < 0.5 ? 0.3 : 0,
  };
}
