import type { Stamp } from '@quorate/interface';
import type { Queries } from '../queries/query-types.ts';

/**
 * Defines a replicated state of plain data: objects, arrays, strings, numbers, booleans and null. The definition must be the same
 * on all members.
 */
export interface StateDefinition<State extends object, Command, Reply, Event extends object = object, Q = Queries<State>> {
  readonly name: string;
  /**
   * The state before the first command. With mutations it may be edited: a new field appears with its default, and stored values stay as they
   * are. With commands it identifies the data like `name`, so a directory or peer with a different initial state is refused (`E_SERVICE`).
   */
  readonly initial: State;
  /**
   * The version whose shape `initial` has, at most `version`. A new cluster runs only the later steps of `upgrade`. A state with mutations and a
   * `version` above 1 must state it (`E_USAGE`). Otherwise the default is 1.
   */
  readonly initialVersion?: number;
  /**
   * The oldest version whose shape this program's mutations, queries and selectors can handle, at most `version`. Until it is active, their
   * calls fail with `E_VERSION` and `not-applied`. It needs mutations, and must be stated if their `version` is above 1 (`E_USAGE`).
   */
  readonly minVersion?: number;
  /**
   * Changes the state and returns the reply. It must not use clocks, random numbers or I/O: `stamp` has the cluster's time. If it throws,
   * the caller gets the error, but changes made before the throw remain: check first, then change. The leader first tries a command on a
   * draft of the state for `trial`, or if the state is full, so `apply` must change nothing else.
   */
  apply(state: State, command: Command, stamp: Stamp, out: Output<Event>): Reply;
  /**
   * The functions that `read({ type })` and `watch({ type })` run at a member. Each gets the read-only state, the query, and a
   * `QueryStamp`, and returns a JSON value synchronously. Default: none.
   */
  readonly queries?: Q;
  /**
   * Says when mutations are next due, by their types: in milliseconds since 1970 on the leader's wall clock, or undefined for never. The
   * leader runs `{ type }` then, and never earlier. That mutation must handle all that is due at `stamp.wallMs`: a timer that throws or stays
   * due is tried again after 1 s to 1 minute, and shows in `status().failingTimers` of the leader. Default: none.
   */
  readonly timers?: Readonly<Record<string, DueTime<State>>>;
  /**
   * Validates a command on the leader, and returns the command to replicate instead. It must be pure. If it throws, nothing is
   * replicated, and the caller's error has the outcome `not-applied`.
   */
  prepare?(command: Command): Command;
  /**
   * If true, the leader tries each command before it proposes it, and fails one that overflows the stack with `E_STATE_MACHINE`. An
   * overflow in `apply` itself stops every member. Default: only commands with 1 000 values or 64 KiB are tried, and all
   * while an object or a list of the state is near its limit.
   */
  readonly trial?: boolean;
  /** If true, `apply` is a mutation: only the leader runs it, and members get its changes. `defineState` sets this for `mutations`. */
  readonly runsOnLeader?: boolean;
  /** If false, the members do not compare their states, so a difference goes unnoticed. Default: true. */
  readonly compareStates?: boolean;
  /**
   * If false, an idle leader writes no entries to record the time. Idle periods then leave no gaps in `stamp.ordinal`, but a restart can
   * lose the cluster time since the last entry. Default: true.
   */
  readonly usesTime?: boolean | undefined;
  /**
   * The version of `apply`. Raise it with each change of what commands do. Default 1. `stamp.version` is the highest version that all
   * members have.
   */
  readonly version?: number;
  /**
   * Migrates the state in place from `version - 1` to `version`. It runs at the log entry that activates that version, and before
   * that on a copy, so it must change nothing else. If it throws there, returns a new state or is not deterministic, the
   * version is not activated.
   */
  upgrade?(state: State, version: number): void;
  /**
   * What becomes of `undefined` properties in the log entries of Previews 1 to 5: Previews 1 to 4 kept them. Without it they are deleted,
   * and the member stops with `E_VERSION` if that may change what such an entry did.
   */
  readonly undefinedInOldEntries?: 'keep' | 'delete';
}

/** A timer. It is declared as a method, so that a definition is assignable to one of a wider state. */
export type DueTime<State> = { dueMs(state: State): number | null | undefined }['dueMs'];

/** The last argument of `apply`. Annotate it, as in `out: Output<JobEvent>`, to give the state's events a type. */
export interface Output<Event extends object = object> {
  /** Sends a copy of an event to `events` and `subscribe` at each member. Throws if it is not plain data, or the command is over. */
  readonly emit: (event: Event) => void;
}
