import type { Crc32, MemberId } from '@quorate/interface';
import type { Assembly, BugInjectors } from './cluster/assembly.ts';
import { SimCluster } from './cluster/sim-cluster.ts';
import { diskEventKinds, noDiskCounts } from './disk/disk-events.ts';
import type { DiskCounts } from './disk/disk-events.ts';
import { SimMedium } from './disk/sim-medium.ts';
import { platformRules } from './disk/windows-disk.ts';
import { skipStaleMembers } from './recording/skip-stale-members.ts';
import type { Violation } from './recording/ledger.ts';
import type { Observer } from './recording/observer.ts';
import { Nemesis } from './faults/nemesis.ts';
import type { FaultKind } from './plan/action.ts';
import type { Plan } from './plan/plan.ts';
import { failStop } from './invariants/fail-stop.ts';
import { groupInvariants } from './invariants/group-invariants.ts';
import { runLiveness } from './liveness.ts';
import type { WholeRead } from './load/large-reads.ts';
import type { LoadCommand } from './load/overload.ts';
import { recoveryNeeds } from './recovery-needs.ts';
import type { NetworkCounters } from './network/network-faults.ts';
import { World } from './world.ts';

/** The clients of a simulated cluster: they send operations, record the responses and check the history. */
export interface Workload {
  /** Starts the clients; faults can affect their processes. */
  begin(): void;
  readonly clients: readonly { readonly process: SimClientLike; readonly machine: number }[];
  /** Observes the members, so that the workload can learn what became of operations with an unknown outcome. */
  readonly observer?: Observer;
  /** Returns the command of an overload from what the leader has proposed in its place. Default: they are the same. */
  readonly commandOf?: (applied: Uint8Array) => Uint8Array;
  /** Stops starting new operations. */
  rest(): void;
  /** The number of operations that have not finished. */
  readonly pending: number;
  /** The number of operations that began after `sinceMs` and succeeded. */
  succeededSince(sinceMs: number): number;
  /** Ends the faults and checks that the cluster recovers, in place of the check for a single group. */
  recover?(): SimulationResult['ending'];
  /** Checks the history, at the end of the run. */
  check(): void;
}

type SimClientLike = ReturnType<World['client']>['process'];

/** All parts of a running simulation. */
export interface SimulationContext {
  readonly world: World;
  readonly cluster: SimCluster;
  readonly nemesis: Nemesis;
  readonly plan: Plan;
}

/** The arguments of {@link simulate}. */
export interface SimulationSetup {
  readonly plan: Plan;
  readonly crc32: Crc32;
  readonly assembly: Assembly;
  readonly plants?: BugInjectors;
  readonly tracing?: boolean;
  /** Returns true for a command whose bytes no other call sends. Only such commands are checked for being applied twice. */
  readonly isUnique: (command: Uint8Array) => boolean;
  readonly electsThroughPartialLinks: boolean;
  /** False if the leader is fixed. The cluster must then recover only if that member's disk is intact. Default: true. */
  readonly failover?: boolean | undefined;
  /** Returns how many of the voters the cluster needs to recover. Default: a majority. */
  readonly votersNeeded?: ((voters: number) => number) | undefined;
  /**
   * True if the protocol needs ordered, lossless links. `datagram` links then number their frames and close at a gap. Default:
   * false.
   */
  readonly needsFifo?: boolean;
  /**
   * True if one log entry may replace all voters. Default: false, so the majorities of consecutive configurations must overlap.
   */
  readonly changesAtOnce?: boolean;
  /** True if the state machine refuses commands by throwing in `prepare`. Default: false, so that is a violation. */
  readonly prepareMayThrow?: boolean;
  readonly workload: (scene: SimulationContext) => Workload;
  /** Creates the commands of an overload; without it that fault does nothing. */
  readonly loadCommand?: LoadCommand;
  /** Creates reads of the whole state; without it there are no large reads. */
  readonly wholeRead?: WholeRead;
  /** Creates additional observers, such as protocol-specific invariants, coverage counters and tracers. */
  readonly observers: (scene: SimulationContext) => readonly Observer[];
}

/** The result of a simulation. */
export interface SimulationResult {
  readonly violations: readonly Violation[];
  readonly events: number;
  readonly virtualMs: number;
  readonly committed: number;
  readonly faults: Readonly<Record<FaultKind, number>>;
  readonly network: Readonly<NetworkCounters>;
  /** The faults of all members' disks. */
  readonly disks: Readonly<DiskCounts>;
  /**
   * `live`: the cluster recovered after the fault phase. `halted`: the members that it needs had no intact disks, and the cluster stopped safely.
   * `divided`: an undetectable stale data directory forked the history. `violation`: an invariant was violated.
   */
  readonly ending: 'live' | 'halted' | 'divided' | 'violation';
  /** A hash of all events in order, as eight hexadecimal digits: equal for equal plans. */
  readonly traceHash: string;
}

/** The number of commands after which state hashes are compared. */
const hashEvery = 512;

/**
 * Runs one plan synchronously: first the fault phase, then the liveness check, then the check of the clients' history. It stops
 * at the first event that violates an invariant. Violations are returned, not thrown; an exception means a bug in the setup or in
 * the simulator.
 *
 * `runSeed` in `@quorate/sim` supplies the setup for this repository's protocols and services.
 */
export function simulate(setup: SimulationSetup): SimulationResult {
  const { scene, workload, result } = start(setup);
  const { world, plan } = scene;
  const needs = recoveryNeeds(scene, setup);
  let ending: SimulationResult['ending'] = 'violation';
  if (world.runUntil(plan.chaosMs)) ending = workload.recover?.() ?? runLiveness(scene, workload, needs);
  if (world.ledger.violations.length === 0) workload.check();
  return { ...result(), ending: world.ledger.violations.length === 0 ? ending : 'violation' };
}

/**
 * Like {@link simulate}, but the run ends with the fault phase. The invariants are checked; recovery and the clients' history are
 * not.
 */
export function simulateFaultPhase(setup: SimulationSetup): Omit<SimulationResult, 'ending'> {
  const { scene, result } = start(setup);
  scene.world.runUntil(scene.plan.chaosMs);
  return result();
}

function start(setup: SimulationSetup): {
  readonly scene: SimulationContext;
  readonly workload: Workload;
  readonly result: () => Omit<SimulationResult, 'ending'>;
} {
  const scene = buildScene(setup);
  const { world, nemesis } = scene;
  const hash = traceHash(scene);
  const workload = setup.workload(scene);
  if (workload.observer !== undefined) world.ledger.add(workload.observer);
  nemesis.clients = workload.clients;
  nemesis.loadCommand = setup.loadCommand;
  nemesis.commandOf = workload.commandOf;
  nemesis.wholeRead = setup.wholeRead;
  nemesis.supervisor.startAll();
  nemesis.begin();
  workload.begin();
  const result = (): Omit<SimulationResult, 'ending'> => ({
    violations: world.ledger.violations,
    events: world.time.events,
    virtualMs: world.time.nowMs,
    committed: world.ledger.committedTo,
    faults: nemesis.counts,
    network: world.network.counters,
    disks: diskCounts(scene),
    traceHash: hash(),
  });
  return { scene, workload, result };
}

function diskCounts({ cluster }: SimulationContext): DiskCounts {
  const sum = noDiskCounts();
  for (const { medium } of cluster.members) {
    const { counts } = medium.report();
    for (const kind of diskEventKinds) sum[kind] += counts[kind];
  }
  return sum;
}

function buildScene(setup: SimulationSetup): SimulationContext {
  const { plan, crc32, assembly, plants, tracing } = setup;
  const { delivery, idleMs, queueBytes, distancesMs } = plan;
  const numbered = delivery === 'datagram' && setup.needsFifo === true;
  const network = {
    faults: { ...plan.network },
    delivery,
    numbered,
    idleMs,
    queueBytes,
    ...(distancesMs && { distancesMs }),
  };
  const world = new World({ seed: plan.seed, crc32, loop: plan.loop, network });
  const { voters, learners, limits, disk } = plan;
  const medium = (member: MemberId): SimMedium =>
    new SimMedium({
      scheduler: world.time,
      chance: world.chance,
      member,
      crc32,
      sectorBytes: disk.sectorBytes,
      completions: disk.writeMs === 0 ? 'inline' : 'event',
      // Recovery cannot tell a corrupt last batch from a torn write, so that case is excluded.
      sparesTail: () => true,
    });
  const withRules = platformRules(plan, world.time);
  const cluster = new SimCluster({
    world,
    voters,
    learners,
    spares: plan.spares ?? 0,
    assembly: (context) => assembly({ ...context, disk: withRules(context.disk, context.host) }),
    tracing: tracing ?? false,
    numbering: plan.realCodec || plants !== undefined,
    medium,
    limits,
    ...(plants && { plants }),
  });
  const nemesis = new Nemesis(world, cluster, plan);
  const scene = { world, cluster, nemesis, plan };
  const { ledger } = world;
  const hashOf = (member: MemberId): number => cluster.member(member).parts?.stateHash() ?? 0;
  const ofAll = [
    nemesis.observer,
    nemesis.copies.observer,
    failStop(ledger, (member, code) => nemesis.mayFail(member, code), {
      prepareMayThrow: setup.prepareMayThrow,
      hasMemoryLimit: (plan.program?.memoryLimitBytes ?? 0) > 0,
    }),
  ];
  const { changesAtOnce, isUnique } = setup;
  const observers = groupInvariants(ledger, { crc32, genesis: cluster.genesis, changesAtOnce, isUnique, hashEvery, hashOf });
  for (const observer of [...ofAll, ...observers.map(skipStaleMembers), ...setup.observers(scene)]) ledger.add(observer);
  return scene;
}

/** Combines all events in a hash of 32 bits. */
function traceHash({ world }: SimulationContext): () => string {
  let hash = 0;
  const time = new Float64Array(1);
  const words = new Uint32Array(time.buffer);
  const mix = (word: number): void => {
    const mixed = Math.imul(hash ^ word, 0x9e37_79b1);
    hash = mixed ^ (mixed >>> 15);
  };
  const fold = (a: number, b: number, c: number): void => {
    time[0] = world.time.nowMs;
    mix(words[0] ?? 0);
    mix(words[1] ?? 0);
    mix(a);
    mix(b);
    mix(c);
  };
  const observer: Observer = {
    appended: (member, batch, write) => fold(1, member.id * 4096 + write, batch.commit),
    drained: (member, effects) => fold(2, member.id * 65_536 + effects.sends.length, effects.commit.index),
    applied: (member, _command, stamp) => fold(3, member.id, stamp.index),
    ended: (member) => fold(4, member.id, member.lives),
    struck: (action, target) => fold(5, target, action.atMs),
    groupAdded: (ledger) => ledger.add(observer),
  };
  world.ledger.add(observer);
  return () => {
    fold(6, world.time.events, world.network.counters.bytes);
    return (hash >>> 0).toString(16).padStart(8, '0');
  };
}
