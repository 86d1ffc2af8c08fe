import type { ConsensusError, Failure, IncarnationProgress, Index, MemberId, Stamp } from '@quorate/interface';
import type { CancelSignal } from './abort-listeners.ts';
import type { ExecuteOptions } from './replica-facade.ts';
import type { Done, EventListener, GapListener } from './replica.ts';
import type { MemberContact, PeerStatus, ReplicaStatus, SnapshotInfo } from './replica-status.ts';

/**
 * What `@quorate/member` builds `watch`, `events` and `whileLeader` on; programs use those instead. All callbacks run inside a
 * turn, and must not throw.
 */
export interface ReplicaHooks {
  /** Sets the replica's only observer. To be told of every command, set it before `start`. */
  observe(observer: ReplicaObserver): void;
  /** Sets the replica's only handler of long polls. It has no effect if the replica serves no native clients. */
  servePolls(handler: PollHandler): void;
  /**
   * Calls `listener` with the number of each tenure of this member, including the current one, and with undefined when that tenure
   * ends. Returns a function that removes the listener.
   */
  onTenure(listener: TenureListener): () => void;
  /**
   * The callback form of `Replica.execute`, which ignores `timeoutMs`. It returns a function to call when the signal is aborted, after
   * which no leader is given the command.
   */
  execute(command: Uint8Array, deadlineMs: number, options: ExecuteOptions | undefined, done: Done): () => void;
  /** Returns the ids of the applied commands, as in `CapturedState.commandIds`. */
  commandIds(): readonly Uint8Array[] | undefined;
  /** Says why a member could not follow a feature that the option `featureObstacle` was called with. Undefined if there is no such member. */
  featureObstacle(feature: string): string | undefined;
  /** Says why peers are not connected. `isRefused` is true if no quorum can form until the settings of a member are corrected. */
  readonly linkCauses: { describe(): string; advice(): string; readonly isRefused: boolean };
  /**
   * Calls `done` once this member has applied every command that was acknowledged before the call. It has no deadline, does not delay
   * a shutdown, and never calls `done` if the member stops first.
   */
  confirm(done: () => void): void;
  /**
   * Makes this member start an election as soon as it is connected to a majority, unless it knows a leader by then. That spares a new
   * cluster the wait for an election timeout. ZAB elects at once anyway, and prefers the highest member id.
   */
  campaign(): void;
  /**
   * Returns a function that records how far the journal of a linked peer is durable, for marks that arrive with the frames of other
   * replicas. That function returns false once a later incarnation of the peer is known. Undefined if incarnations are not tracked.
   */
  marksOf(peer: MemberId): ((sequence: number) => boolean) | undefined;
  /** Returns the peers' progress that is not in the journal yet, for the option `peerProgress` of a replica that shares the journal. */
  takePeerProgress(): readonly IncarnationProgress[];
  /** Returns a few fields of `status()` at a fraction of its cost, for callers that read them often. */
  outline(): Pick<ReplicaStatus, 'config' | 'role'> & { readonly snapshot: { readonly bytes: number } };
  /** Returns the leader while it is known to be working. */
  leader(): MemberContact | undefined;
  /** Asks the other members how far they are. Those that have not answered by `deadlineMs` are reported as unreachable. */
  peers(deadlineMs: number, done: PeersDone): void;
  /** Takes a snapshot that covers all applied entries, unless there is one, and compacts the log without keeping a tail. */
  snapshot(deadlineMs: number, done: SnapshotDone): void;
  /** The callback form of a member's `changeProtocol`. Absent on a node, whose replicas keep their protocol. */
  changeProtocol?(change: ProtocolChange, deadlineMs: number, done: (error: ConsensusError | undefined) => void): void;
  /** The callback form of a member's `imposeState`. Absent unless states are compared. */
  imposeState?(isCanceled: () => boolean, deadlineMs: number, done: (error: ConsensusError | undefined) => void): void;
  /** Returns the error for all calls but local reads, while this member's state is known to be wrong. */
  stateProblem(): ConsensusError | undefined;
  /** Whose states are known to be wrong, and which voters are fit to replace them. `onChange` may be set. */
  readonly standing: {
    readonly wrong: readonly MemberId[];
    readonly healthy: readonly MemberId[];
    onChange: (() => void) | undefined;
  };
  /** What keeps the journal from filling the disk. */
  readonly disk: {
    /** True while the disk has no room for the next snapshot, so that the state must not grow. */
    readonly isFull: boolean;
    /** The free space that the next snapshot would leave, or Infinity if that is unknown. */
    readonly roomBytes: number;
    /** True if the last snapshot has failed. */
    readonly isFailing: boolean;
    /** The size of the largest command that the journal of a node's replica has room for. Infinity unless its snapshots fail. */
    readonly journalLimit: number;
    /** Looks at the free space again, which an idle replica does not do by itself. */
    update(): void;
    /** Refuses commands above `bytes` with `E_QUOTA` until the given time. */
    limitCommands(bytes: number, untilMs: number): void;
  };
  /** What makes a member withdraw while its disk completes no writes. The replicas of a node delegate that to the directory's. */
  readonly diskStall: {
    readonly isStalled: boolean;
    /** True if it has withdrawn because its journal was deleted or moved. */
    readonly lacksJournal: boolean;
    rank(): number;
    delegate(target: { rank(): number; report(witness: object, isStalled: boolean): void }, sharesEngine: boolean): void;
    report(witness: object, isStalled: boolean): void;
  };
  /** This member's place in the order in which damaged copies are given up, or Infinity while the others need it. */
  replaceRank(): number;
  /** Does what `Tenure.ageMs` does, on any member. It returns 0 in a cluster that has never run a leader task. */
  ageMs(ordinal: number): number;
  /** Names the log to which indexes refer. It is the same on all members, and another after a restore or the loss of all data. */
  logName(): string;
  /** Reports an error as a `log` event. */
  logError(text: string): void;
  /** Returns the parts of the status that are cheap enough to read for each request. */
  progress(): { readonly index: Index; readonly hasLeader: boolean };
}

/** A request to change the cluster's protocol. */
export interface ProtocolChange {
  readonly to: string;
  /** The names of members that may be down. Default: none. */
  readonly without?: readonly string[] | undefined;
  /** Once this returns true, the call fails with `E_ABORTED`. Default: never. */
  readonly isCanceled?: () => boolean;
}

/**
 * Is told that a tenure has begun or ended. At the beginning it may call `fence` with a signal, which it must abort at the end. Commands
 * that are executed with that signal then have no effect in a later tenure.
 */
export type TenureListener = (tenure: number | undefined, fence?: (signal: CancelSignal) => void) => void;

/** Called with either an error, or the other members in the order of their names. */
export type PeersDone = (error: ConsensusError | undefined, peers: readonly PeerStatus[] | undefined) => void;

/** Called with either an error, or the member's current snapshot. */
export type SnapshotDone = (error: ConsensusError | undefined, snapshot: SnapshotInfo | undefined) => void;

/** Is told of everything that changes a replica's state. */
export interface ReplicaObserver {
  /** A command was applied. `isReplayed` is true if it may have been committed before this member started. */
  applied(events: readonly object[] | undefined, stamp: Stamp, isReplayed: boolean): void;
  /** Are called after `applied` for each command that is not replayed, as the time for users' code allows. */
  readonly listeners?: ReadonlySet<EventListener & { readonly onGap?: GapListener | undefined }>;
  /** A snapshot at `index` has replaced the state. `isReplayed` is true if all its commands may precede this member's start. */
  restored(index: Index, isReplayed: boolean): void;
  /** A new version of the state machine has become active. */
  upgraded(): void;
  /** The member has stopped, or has failed with `failure`. */
  stopped(failure: Failure | undefined): void;
}

/** Answers the reads of native clients that wait for a change. The state machine never sees them. */
export interface PollHandler {
  /** The query that the `clientGuard` checks in place of a poll. A poll is refused unless the guard returns it unchanged. */
  readonly guardedAs: Uint8Array;
  isPoll(request: Uint8Array): boolean;
  /** Returns the query that a poll watches, if any. The guard checks it in place of `guardedAs`, and `poll` gets what the guard returns. */
  queryOf?(request: Uint8Array): Uint8Array | undefined;
  /**
   * Calls `done` exactly once, now or later, with an error or a function that builds the response. That function is not called
   * if the client has left, or has too many unread responses.
   */
  poll(request: Uint8Array, done: (answer: ConsensusError | (() => Uint8Array)) => void, query?: Uint8Array): void;
}
