import type { LeaseOptions, MemberId } from '@quorate/interface';
import type { ReplicaLimits } from '@quorate/replica';
import type { NetworkFaults } from '../network/network-faults.ts';
import type { Distances } from '../network/sim-network.ts';
import type { EventLoopModel } from '../process.ts';
import type { Action, FaultKind } from './action.ts';

/**
 * Everything that a seed decides, as plain JSON data: the cluster, its settings, the workload and the faults. A run depends only
 * on its plan, so a failing plan can be saved and shrunk.
 */
export interface Plan {
  readonly seed: number;
  readonly voters: number;
  readonly learners: number;
  /** The number of spare machines that membership changes may add. Default: 0. */
  readonly spares?: number;
  readonly delivery: 'fifo' | 'datagram';
  /** If true, messages are encoded with the real codec. Otherwise they are passed as objects, which is faster. */
  readonly realCodec: boolean;
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  /** A number in [0, 1), from which the protocol derives its own options. */
  readonly variant: number;
  /** If present, the members quiesce after `afterMs` without work, and the leader reads from this lease. Default: neither. */
  readonly quiesce?: { readonly afterMs: number; readonly lease?: LeaseOptions };
  readonly snapshotCount: number;
  /** The pause before each pass of the scrub. Default: no scrub. */
  readonly scrubIntervalMs?: number;
  readonly segmentBytes: number;
  readonly limits: Partial<ReplicaLimits>;
  readonly loop: EventLoopModel;
  readonly network: NetworkFaults;
  /** The one-way delay between each pair of members, added to the network's delay. Default: none. */
  readonly distancesMs?: Distances;
  readonly idleMs: number;
  readonly queueBytes: number;
  readonly disk: DiskPlan;
  readonly workload: WorkloadPlan;
  /**
   * For the lock service: the fraction (below 1) of operations that are writes by ZooKeeper clients. Default: derived from the
   * seed.
   */
  readonly nodeShare?: number;
  /** The length of the fault phase, in virtual milliseconds. Afterwards the cluster must recover and serve requests again. */
  readonly chaosMs: number;
  /** The members whose disks may be wiped or corrupted. They are always a minority of the voters. */
  readonly atlas: readonly MemberId[];
  /** If true, a majority of the disks is wiped after the fault phase, and the cluster must then commit nothing more. */
  readonly wipesMajority: boolean;
  readonly enabled: readonly FaultKind[];
  readonly actions: readonly Action[];
  /** The calls of the clients, for a workload that follows the plan so that they can be shrunk. Default: the workload decides. */
  readonly calls?: readonly PlannedCall[];
  /** Present if the members are nodes that run many groups. `voters` and `learners` then describe their directory. */
  readonly nodes?: NodesPlan;
  /** The faults and the operator's calls that exist only in a cluster of nodes. Default: none. */
  readonly nodeActions?: readonly NodeAction[];
  /** Present if some machines keep their state on disk. Default: all keep it in memory. */
  readonly engines?: EnginesPlan;
  /** The program of the workload `mutations`. Default: one release, without leader tasks or a memory limit. */
  readonly program?: {
    /** A process runs the last release whose time has come when the process starts. */
    readonly releases: readonly {
      readonly fromMs: number;
      readonly version: number;
      readonly hasCommands: boolean;
      /** The edit of `initial`, from 0 to 2. A member takes the item at its id modulo the length. Default: no edit. */
      readonly edits?: readonly number[];
      /** The version whose shape `initial` has. Default: 1. */
      readonly initialVersion?: number;
    }[];
    readonly hasLeaderTask: boolean;
    /** 0: no limit. */
    readonly memoryLimitBytes: number;
    /** A period in which each call of the program's functions takes `callMs`. Default: calls take no time. */
    readonly slowCalls?: { readonly atMs: number; readonly forMs: number; readonly callMs: number };
  };
  /** Present if the members or nodes are opened as programs do it. `nodeActions` then has all faults. */
  readonly lifecycle?: {
    /** Whether the first members list each other, join the first one, or list one that never starts. */
    readonly founding: 'listed' | 'joined' | 'one-absent';
    readonly hasStandby: boolean;
    /** The option `selfRepair.wiped`. */
    readonly repairsWiped: boolean;
    /** True if a member is repaired only once a day. */
    readonly limitsRepairs: boolean;
    /** True if a lasting fault is left out when it could end the quorum. */
    readonly sparesQuorum: boolean;
  };
}

/** The settings of the simulated storage engines. */
export interface EnginesPlan {
  /** For each machine, the first incarnation that has an engine, or 0 if none has. */
  readonly fromIncarnation: readonly number[];
  /** An operation takes effect within this time, and is reported within the same time again. */
  readonly delayMs: number;
  /** The number of unsaved commands at which a checkpoint is due. */
  readonly capacity: number;
  /** The probability that a commit fails. */
  readonly failureRate: number;
  /** The probability that a start finds older, newer, foreign or no data. */
  readonly wrongDataRate: number;
  /** The time in which a member must catch up after each fault, while clients write. Default: that is not checked. */
  readonly catchUpMs?: number;
}

/** The settings of a cluster of nodes. */
export interface NodesPlan {
  /** The nodes are assigned to this many regions in turn. */
  readonly regions: number;
  readonly healAfterMs: number;
  readonly quiesceAfterMs: number;
}

/** Like an {@link Action}, but the workload defines its kinds. `id` is the key of the random numbers that choose its targets. */
export interface NodeAction {
  readonly id: number;
  readonly atMs: number;
  readonly kind: string;
  readonly forMs: number;
}

/** A call that a client makes at `atMs`, or as soon as its earlier calls have ended. `id` is the key of its random numbers. */
export interface PlannedCall {
  readonly id: number;
  readonly atMs: number;
  readonly client: number;
}

/** How the disks behave while no fault is active. */
export interface DiskPlan {
  readonly sectorBytes: 512 | 4096;
  /** The duration of a write and a sync in milliseconds; 0: they complete within the call. */
  readonly writeMs: number;
  readonly syncMs: number;
  /**
   * The probability that a power loss tears a sector that is being written, leaving new bytes at its start and old bytes after
   * them.
   */
  readonly tornSectors: number;
  /**
   * If present, the disks follow the rules of Windows: no open file is replaced, and a sync needs write access. `heldFiles` is the
   * probability that another program holds a new file for a moment, during the fault phase. Default: the rules of POSIX.
   */
  readonly windows?: { readonly heldFiles: number };
}

/** The load that the clients generate. */
export interface WorkloadPlan {
  readonly clients: number;
  readonly operationsPerSecond: number;
  readonly keys: number;
}
