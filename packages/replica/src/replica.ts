import type { ConsensusError, Failure, MemberId, ReadChoice, ReadLevel, Stamp } from '@quorate/interface';
import type { AnswerStream } from './reads/answer-stream.ts';
import type { CaptureDone } from './backup/captured-state.ts';
import type { MemberRequest, MembersDone } from './membership/member-calls.ts';
import type { ReplicaHooks } from './replica-hooks.ts';
import type { ReplicaFacade } from './replica-facade.ts';
import type { ReplicaQueues, ReplicaStatus } from './replica-status.ts';

/**
 * Receives the response to a command or a read: either an error or a result. It is called inside a turn, in log order, and should
 * not throw.
 */
export type Done = (error: ConsensusError | undefined, result: Uint8Array | undefined) => void;

/** Receives the events that one command emitted. It is called in log order, before the command's reply is delivered. */
export type EventListener = (events: readonly object[], stamp: Stamp) => void;

/** Is told, with `E_COMPACTED`, that a snapshot or an imposed state has replaced the state without events. */
export type GapListener = (error: ConsensusError) => void;

/** A request to move leadership. */
export interface LeaderMove {
  /** The name or id of the new leader. Default: the other voter that has applied the most. */
  readonly to?: string | MemberId | undefined;
  /** Once this returns true, the leader is not asked again and the call fails with `E_ABORTED`. Default: never. */
  readonly isCanceled?: () => boolean;
}

/** Called with either an error, or the name of the member that leads now. */
export type LeaderMoved = (error: ConsensusError | undefined, name: string | undefined) => void;

/** The options of {@link Replica.stop}. */
export interface StopOptions {
  /** If true, a leader first transfers its leadership to another voter. */
  readonly handOver: boolean;
  /** The monotonic time at which unfinished requests are failed and the member closes anyway. */
  readonly deadlineMs: number;
}

/**
 * One member of a cluster. Most programs need only `start`, `execute`, `read` and `stop`. Every `deadlineMs` is a point in
 * monotonic time, such as `host.monotonicMs() + 5000`. An argument of the wrong type throws a `TypeError`.
 */
export interface Replica extends ReplicaFacade {
  /**
   * Opens the storage, restores the snapshot, replays the committed entries and starts the transports. It does not wait for a
   * leader. A failure during startup is passed to `done`, and a later one is reported as a `fatal` event. A second call throws
   * `E_USAGE`.
   */
  start(done: (failure?: Failure) => void): void;
  /**
   * Replicates a command, and passes the state machine's reply to `done`. The bytes are copied before the call returns. While
   * there is no leader, the command waits until its deadline.
   *
   * It fails with `E_NO_LEADER`, `E_NOT_LEADER`, `E_TIMEOUT`, `E_OVERLOADED`, `E_TOO_LARGE`, `E_NOT_READY`, `E_STOPPED` or
   * `E_STATE_MACHINE`. If the error's `outcome` is `unknown`, the command may have taken effect or still may.
   *
   * `urgent` (default: false) exempts the command from load shedding, but not from the memory limits. Use it for commands that
   * free or renew a resource, such as releasing a lock or renewing a lease. It keeps its place among this member's commands, unless
   * `place` is `'first'`: it then overtakes commands that wait in a backlog. Use that for renewals, which are right in any order.
   */
  submit(command: Uint8Array, deadlineMs: number, done: Done, urgent?: boolean, place?: 'first'): void;
  /**
   * Returns false if this member would shed a command that is not urgent, and counts that as a rejection. A server can call it
   * before parsing a request and reject the request at once, which is much cheaper than a rejected `submit`.
   */
  takesMore(): boolean;
  /**
   * Reads the state machine. Do not modify `request` until the read completes. It fails with `E_NO_LEADER`, `E_TIMEOUT`,
   * `E_OVERLOADED`, `E_TOO_LARGE`, `E_NOT_READY`, `E_STOPPED`, `E_COMPACTED` or `E_STATE_MACHINE`, always with the outcome
   * `not-applied`.
   *
   * If the state machine streams its response, `onStream` gets the stream and `done` is not called. Without `onStream` the
   * response is buffered, and must be complete before the deadline.
   */
  query(
    request: Uint8Array,
    consistency: ReadLevel | ReadChoice,
    deadlineMs: number,
    done: Done,
    onStream?: (answer: AnswerStream) => void,
  ): void;
  /**
   * Reads the cluster time, which a command would now get as `stamp.clusterMs`, without an entry in the log. It is a linearizable read, and
   * fails as one: when `done` is called, this member has applied every command that was acknowledged before the call.
   */
  clusterTime(deadlineMs: number, done: (error: ConsensusError | undefined, clusterMs: number | undefined) => void): void;
  /**
   * Opens a snapshot of the state for a backup. A `linearizable` one includes every command that was acknowledged before the
   * call. A `local` one includes what this member has applied, and needs no other member.
   * A member that is still joining fails with `E_NOT_READY`, unless `evenIfJoining` (default: false) is set.
   */
  capture(consistency: 'linearizable' | 'local', deadlineMs: number, done: CaptureDone, evenIfJoining?: boolean): void;
  /**
   * Subscribes to the events of all commands, in log order, as this member applies them. Returns a function that unsubscribes.
   * `onGap` is called in place of the commands that a snapshot skips, and after `imposeState`; the subscription continues. Without
   * `onGap`, its error is thrown as an uncaught exception.
   */
  subscribe(listener: EventListener, onGap?: GapListener): () => void;
  /** The hooks that `@quorate/member` uses. */
  readonly hooks: ReplicaHooks;
  /** Returns the member's current status. */
  status(): ReplicaStatus;
  /** Returns the queue sizes, which are the part of the status that is cheap enough to read in every turn. */
  queues(): ReplicaQueues;
  /** Asks the core to transfer leadership to another voter. It does nothing unless this member is the leader. */
  transfer(to: MemberId): void;
  /** The callback form of `transferLeadership`. */
  moveLeader(move: LeaderMove, deadlineMs: number, done: LeaderMoved): void;
  /** Lists or changes the cluster's members, and may be called on any member. `memberCalls` wraps it in promises. */
  changeMembers(request: MemberRequest, deadlineMs: number, done: MembersDone): void;
  /**
   * Shuts the member down gracefully. It refuses new requests with `E_STOPPED`, transfers leadership if asked to, waits for
   * requests in flight, and closes the transports and the storage.
   */
  stop(options: StopOptions, done: (failure?: Failure) => void): void;
}
