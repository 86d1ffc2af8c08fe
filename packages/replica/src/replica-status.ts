import type {
  CertificateValidity,
  Config,
  CoreStatus,
  Identity,
  Index,
  LinkKind,
  MemberId,
  ReadReport,
  RoleChange,
} from '@quorate/interface';
import type { MachineInfo } from '@quorate/runtime';
import type { RepairStatus } from './membership/repair-handler.ts';

/** A timer that the leader tries again and again. */
export interface FailingTimer {
  /** The type of its mutation. */
  readonly type: string;
  readonly problem: string;
}

/** The lifecycle state of a member. */
export type ReplicaState = 'created' | 'starting' | 'running' | 'stopping' | 'stopped' | 'failed';

/** The status of a member at one moment, for operators, health checks, metrics and tests. Building it costs a few allocations. */
export interface ReplicaStatus {
  readonly state: ReplicaState;
  /** Undefined before the storage is open. */
  readonly identity: Identity | undefined;
  /** The random id of the cluster's history. Absent until the members have agreed on it, which needs the support of all. */
  readonly history?: string;
  /** The protocol that this member runs now. Every replica from `createReplica` reports it. */
  readonly protocol?: string;
  /** The core's status. Undefined until the recovered entries have been applied. */
  readonly core: CoreStatus | undefined;
  /** The newest configuration that this member knows to be committed. */
  readonly config: Config;
  readonly role: RoleChange | undefined;
  /**
   * The leader, while it is known to be working. Prefer this to `role.leader`, which under Multi-Paxos may still name a silent
   * leader.
   */
  readonly leader: MemberId | undefined;
  /** True if this member is the leader and accepts proposals. */
  readonly ready: boolean;
  /** True if this member is the leader, and has applied every entry that an earlier leader may have committed. */
  readonly settled: boolean;
  /** True while this member was added as a voter but cannot be relied on for a quorum yet. Its reads wait meanwhile. */
  readonly joining?: boolean;
  /**
   * True once this member has applied everything that was committed when it last (re)connected to the leader. It is reset by a
   * start, a leader change or a lost link to the leader, and stays false while the member needs a snapshot.
   */
  readonly caughtUp?: boolean;
  /** Present while the journal's or the engine's disk hangs. The member then refuses calls, and has no links. */
  readonly isDiskStalled?: true;
  /** The members that are much slower than the others, among this one and those that it reaches. Absent if there are none. */
  readonly slowMembers?: readonly SlowMember[];
  /** Likewise, the members whose wall clock is over a second from those of the others. A positive offset is ahead. */
  readonly skewedClocks?: readonly { readonly name: string; readonly offsetMs: number }[];
  /** Absent unless the state machine has `durable`. */
  readonly engine?: EngineStatus;
  readonly applied: Index;
  /** The number of commands applied up to `applied`. */
  readonly ordinal: number;
  readonly clusterMs: number;
  /**
   * The number of the latest applied tenure. It is 0 if the state machine has no leader tasks, or no leader has begun a tenure
   * yet.
   */
  readonly tenure: number;
  /** What is added to `tenure` to give its fencing token. Absent until tokens have jumped after a recovery. */
  readonly tokenOffset?: number;
  /** This member's state machine, and the version of it that is active in the cluster. */
  readonly machine: MachineInfo;
  /**
   * The names of the members that prevent this member's state machine version from being activated, because they run an older
   * version or are not connected.
   */
  readonly behind?: {
    readonly older: readonly string[];
    readonly unlinked: readonly string[];
    /**
     * True if one of them had an older version when it last connected to this process, which means that a rolling upgrade is in
     * progress.
     */
    readonly upgrading?: boolean;
  };
  /** Why a version of a plain state is not activated: `upgrade` has failed on a copy at `member`. The leader knows of every member. */
  readonly failedUpgrade?: { readonly version: number; readonly member: string; readonly problem: string };
  /** The timers of a plain state that have thrown or stay due. Only the leader knows of them. Absent if there are none. */
  readonly failingTimers?: readonly FailingTimer[];
  /** The features that need every member, with the names of the members that are not known to support them. Absent if there are none. */
  readonly pendingFeatures?: readonly { readonly feature: string; readonly waitsFor: readonly string[] }[];
  /** The members whose state was found to differ from this member's, or with `compareStatesEvery` from the majority's. */
  readonly differing: readonly MemberId[];
  /** Present while states are known to differ. Each side has the names of the members whose states were equal at `index`. */
  readonly divergence?: { readonly index: number; readonly sides: readonly (readonly string[])[] };
  /** Present while this member refuses calls because its state is wrong. It says why, and how to end that. */
  readonly stateProblem?: string;
  readonly links: readonly LinkStatus[];
  /** The known reasons why links to members are down. */
  readonly troubles: readonly LinkProblem[];
  readonly sessions: number;
  /** The repairs and other membership changes that have begun and not ended. Absent if there are none. */
  readonly pendingChanges?: readonly PendingChange[];
  /** The repairs that this member has had and served. Absent without the option `selfRepair`. */
  readonly repairs?: RepairStatus;
  /**
   * The estimated memory of the state, and the lowest limit of any member: for the heap or for all memory, whichever is closer. A full
   * state refuses to grow with `E_QUOTA`. Absent unless `@quorate/server` runs the member.
   */
  readonly memory?: { readonly usedBytes: number; readonly limitBytes: number; readonly isFull: boolean };
  /** For each use of TLS, the own certificate and the authority to renew first. Absent without TLS, or unless `@quorate/server` runs the member. */
  readonly certificates?: readonly CertificateStatus[];
  readonly queues: ReplicaQueues;
  readonly snapshot: SnapshotProgress;
  readonly journal: Readonly<Record<string, number | string>>;
  readonly counters: Readonly<ReplicaCounters>;
  /**
   * The number of protocol messages sent since the process started, by kind. A message to several members counts once for each.
   */
  readonly messagesOut: Readonly<Record<string, number>>;
  /** The number of reads served since the process started, by method. */
  readonly readsServed?: Readonly<Partial<Record<ReadReport['method'], number>>>;
}

/** A member that has been much slower than the others for several seconds. */
export interface SlowMember {
  readonly name: string;
  /** What is slow: the lag of its event loop, its writes to the journal, or its round trips to a majority of the voters. */
  readonly cause: 'event-loop' | 'disk' | 'link';
  /** That delay on this member, and on the others. */
  readonly delayMs: number;
  readonly othersMs: number;
}

/** A certificate that new connections depend on. */
export interface CertificateStatus extends CertificateValidity {
  /** `peer`, `client`, or a service's own use of TLS, such as `redis`. */
  readonly use: string;
  /** True from 30 days before the expiry, or 90 days for an authority, but not before the last quarter of the certificate's life. */
  readonly isExpiring: boolean;
}

/** The engine of a state on disk. */
export interface EngineStatus {
  /** What the member has waited for longest: a method of `DurableState`, or a lower pressure. Absent if it waits for nothing. */
  readonly waitsFor?: 'open' | 'checkpoint' | 'export' | 'close' | 'preload' | 'pressure';
  /** For how long that wait has seen no progress, in whole election timeouts. */
  readonly waitedMs: number;
  /** The last result of `DurableState.pressure`. */
  readonly pressure: number;
  /** The last result of `DurableState.freeBytes`, if the engine tells. */
  readonly freeBytes?: number;
  /** The passes of `DurableState.scrub`, and whether it has found damage. Both are absent if the engine is not scrubbed. */
  readonly scrubPasses?: number;
  readonly isDamaged?: boolean;
}

/** A member whose role is about to change. */
export interface PendingChange {
  /** `repair`: it takes over the vote of an old id with its name and address. `join`: it gets a vote. `leave`: it loses its vote or is removed. */
  readonly kind: 'repair' | 'join' | 'leave';
  readonly id: MemberId;
  readonly name: string;
  /** The wall-clock time in milliseconds at which this process learned of the change. */
  readonly sinceMs: number;
  /** True after 60 election timeouts. The change can still complete, but holds up no other one. */
  readonly isOverdue: boolean;
  /** What the change waits for, and what an operator can do about it. */
  readonly waitsFor: string;
}

/** One link that is up. */
export interface LinkStatus {
  readonly peer: MemberId;
  readonly kind: LinkKind;
  readonly queuedBytes: number;
  readonly gatedBytes: number;
  /** Present while the link carries less than this member sends: the rate that the link does carry. */
  readonly saturatedBytesPerSecond?: number;
}

/** The latest problem with a member whose link is down. */
export interface LinkProblem {
  readonly peer: MemberId;
  /** The error code, such as `E_UNREACHABLE`. Undefined if the link closed without one. */
  readonly code: string | undefined;
  /** True if the peer refuses this member, because it knows it with a different disk id. */
  readonly wiped: boolean;
}

/** The sizes of a member's internal queues. */
export interface ReplicaQueues {
  /** The number of unanswered commands from this member's callers. `inFlightBytes` is their total size. */
  readonly inFlight: number;
  readonly inFlightBytes: number;
  /** The number of those commands that no leader has received yet. */
  readonly waiting: number;
  readonly reads: number;
  /** The number of entries that are committed but not yet applied. */
  readonly unapplied: number;
  /** The number of connected native clients. */
  readonly clientLinks: number;
  /** The size of the messages that wait for a disk sync, on the link that has the most. */
  readonly gatedBytes: number;
}

/** The index and size of the current snapshot, and the progress of any snapshot that is being taken, downloaded or restored. */
export interface SnapshotProgress {
  readonly index: Index;
  readonly bytes: number;
  readonly doing: 'nothing' | 'taking' | 'pulling' | 'restoring';
  readonly doneBytes: number;
  readonly totalBytes: number;
}

/** A member of the cluster, and where clients reach it. */
export interface MemberContact {
  readonly id: MemberId;
  readonly name: string;
  /** The member's `advertiseClientUrl`. Undefined if it has none, runs an older release, or has not connected to this process yet. */
  readonly clientUrl: string | undefined;
}

/** Another member, as this one sees it. */
export interface PeerStatus extends MemberContact {
  readonly role: 'leader' | 'follower' | 'learner';
  /** True if it answered in time. A release that is too old to answer counts as reachable while it is connected. */
  readonly reachable: boolean;
  /** The index of the last entry that it has applied. Undefined without an answer, like `lag` and `roundTripMs`. */
  readonly applied: Index | undefined;
  /** How many committed entries it has yet to apply, as far as this member and the leader know. */
  readonly lag: number | undefined;
  /** How many milliseconds its answer took. */
  readonly roundTripMs: number | undefined;
}

/** A durable snapshot: the index of the last entry that it covers, and its size. Both are 0 if no entry has been applied yet. */
export interface SnapshotInfo {
  readonly index: Index;
  readonly bytes: number;
}

/** Counters since the start of the process. */
export interface ReplicaCounters {
  turns: number;
  submitted: number;
  /** Commands that were proposed to this member's core, including forwarded ones. */
  proposed: number;
  /** Commands of this member's callers that were forwarded to another member. */
  forwarded: number;
  /** Commands that were applied and answered on this member. */
  answered: number;
  refused: number;
  timedOut: number;
  overloaded: number;
  applied: number;
  /** Session commands that were not applied, because they were duplicates, out of sequence or in an expired session. */
  duplicates: number;
  /** Entries that were skipped, because they belong to an ended tenure or are malformed. */
  voided: number;
  /** Exceptions thrown by the user's callbacks. */
  callbacksThrew: number;
  reads: number;
  readRounds: number;
  framesIn: number;
  framesOut: number;
  /** Bytes of frames sent to other members, without the transport's overhead. */
  memberBytesOut: number;
  memberBytesIn?: number;
  /** How often this member has learned of a new leader. */
  leaderChanges?: number;
  malformed: number;
  linksRefused: number;
  snapshotsTaken: number;
  snapshotsReceived: number;
  snapshotsFailed?: number;
  /** The passes that the scrub has completed, and the bytes that they have read. */
  scrubPasses?: number;
  scrubBytes?: number;
  /** The damaged files that were found, and those of them that were repaired. */
  damageFound?: number;
  damageRepaired?: number;
  /** The longest delay of the member's timer. `lateTurns` counts the delays above 100 ms. */
  worstLatenessMs: number;
  lateTurns: number;
}

/** Creates counters that are all zero. */
export function newCounters(): Required<ReplicaCounters> {
  return {
    turns: 0,
    submitted: 0,
    proposed: 0,
    forwarded: 0,
    answered: 0,
    refused: 0,
    timedOut: 0,
    overloaded: 0,
    applied: 0,
    duplicates: 0,
    voided: 0,
    callbacksThrew: 0,
    reads: 0,
    readRounds: 0,
    framesIn: 0,
    framesOut: 0,
    memberBytesOut: 0,
    memberBytesIn: 0,
    leaderChanges: 0,
    malformed: 0,
    linksRefused: 0,
    snapshotsTaken: 0,
    snapshotsReceived: 0,
    snapshotsFailed: 0,
    scrubPasses: 0,
    scrubBytes: 0,
    damageFound: 0,
    damageRepaired: 0,
    worstLatenessMs: 0,
    lateTurns: 0,
  };
}
