import type { DurableState } from './durable/durable-state.ts';
import type { Index } from './identifiers.ts';

/** The log position and time of a command, which are the same on every member. A state machine must read no other clock. */
export interface Stamp {
  /**
   * Cluster time, in milliseconds. Use it for timeouts and expiry. It never decreases along the log, never runs ahead of real time, and
   * stands still while there is no leader. A change of leader or a restart can lose about 10 s more (docs/concepts/guarantees.md).
   */
  readonly clusterMs: number;
  /** The wall-clock time at which the leader proposed the command. Use it for display only. */
  readonly wallMs: number;
  /**
   * The number of this command, counted since the cluster began. Unlike `index`, it does not count no-ops and configuration
   * entries. The replica's own entries, such as those that record the time, leave gaps.
   */
  readonly ordinal: number;
  /** The log index of the command. */
  readonly index: Index;
  /**
   * The active state machine version, which decides how this command must be applied. It is 1 until all members support a later
   * version and the leader activates it through the log. Until then, a newer state machine must behave like the older one. A
   * replica always sets this field.
   */
  readonly version?: number;
}

/**
 * The application state that a cluster replicates. Every member applies the same commands in the same order, so the state machine
 * must be deterministic: it may use no clock, randomness or I/O. All methods are synchronous.
 *
 * Only `name`, `version`, `apply`, `query`, `snapshot` and `restore` are required. Without `durable`, it must start empty, because each
 * start restores a snapshot and replays the log.
 *
 * @example
 * ```ts
 * let total = 0;
 * const counter: StateMachine = {
 *   name: 'counter',
 *   version: 1,
 *   apply(command, _stamp, out) {
 *     total += Number(decodeText(command));
 *     out.reply(encodeText(String(total)));
 *   },
 *   query: () => encodeText(String(total)),
 *   snapshot() {
 *     const chunks = [encodeText(String(total))];
 *     return { next: () => chunks.shift(), close() {} };
 *   },
 *   restore() {
 *     let text = '';
 *     return {
 *       write: (chunk) => void (text += decodeText(chunk)),
 *       finish: () => void (total = Number(text)),
 *     };
 *   },
 * };
 * ```
 */
export interface StateMachine {
  /** A name that never changes. A member refuses data directories, snapshots and peers of another name (`E_SERVICE`). */
  readonly name: string;
  /**
   * The newest version of commands and snapshots that this implementation supports. Start at 1. A member stops with `E_VERSION`
   * instead of applying anything of a later version.
   */
  readonly version: number;
  /** The engine of a state on disk. With it, the replica takes checkpoints, and never calls `snapshot`. */
  readonly durable?: DurableState | undefined;
  /**
   * Rewrites a command before it is proposed, for example to add a timestamp or a generated id. It runs on the leader only, and
   * must not change the state. If it throws, the command fails with `E_STATE_MACHINE` and is not proposed.
   */
  prepare?(command: Uint8Array, stamp: Pick<Stamp, 'clusterMs' | 'wallMs' | 'version'>): Uint8Array;
  /**
   * Applies a committed command, and passes its reply and events to `out`. `command` is a view of a large shared buffer, so copy
   * any bytes that the state keeps.
   *
   * If it throws, the member stops with `E_STATE_MACHINE`, and so does every other member that applies the command. So reject an
   * invalid command with a reply, not with an exception.
   */
  apply(command: Uint8Array, stamp: Stamp, out: ApplySink): void;
  /**
   * True if the bytes are a command of any version of this state machine. It is used only for a data directory that does not
   * record its state machine: if none of the first commands is recognised, the member refuses to start with `E_SERVICE`. Without
   * this method, only the name in a snapshot is checked.
   */
  recognizes?(command: Uint8Array): boolean;
  /**
   * Answers a read from the current state, which it must not change. The caller owns the result. If it throws, only this read
   * fails, with `E_STATE_MACHINE`.
   */
  query(request: Uint8Array): Uint8Array;
  /**
   * Replaces `query` if some responses are large or slow to compute. For those it returns an {@link AnswerReader}, which the
   * replica advances in small steps while commands continue to be applied.
   */
  read?(request: Uint8Array): Uint8Array | AnswerReader;
  /**
   * Does one small step of background work, such as freeing memory, and returns false if there is nothing to do. It is called
   * between commands, and must not change the result of any command or read.
   */
  tidy?(): boolean;
  /**
   * Starts or stops leader tasks: work that only the leader does by its own clock, such as expiring leases. It is called with a
   * {@link Tenure} when this member may begin, and with undefined when it must stop at once.
   */
  duties?(tenure: Tenure | undefined): void;
  /** If false, an idle leader writes no entries to record the time, so restarts can lose any amount of cluster time. Default: true. */
  readonly usesTime?: boolean | undefined;
  /**
   * Returns a reader of the state as it is now. Commands continue to be applied while it is read, and must not affect its
   * content. Use a format that version `versionInForce` can read, because the snapshot may be sent to members that support no
   * later one. If it throws, the error is logged and the snapshot is retried later.
   */
  snapshot(versionInForce?: number): SnapshotReader;
  /**
   * Estimates the size of a snapshot of the current state, in bytes. It is called often, so it must be cheap. It lets the replica
   * take the next snapshot sooner after the state has shrunk. Without it, the size of the last snapshot is used.
   */
  snapshotBytes?(): number;
  /**
   * Estimates the memory of the state, which the members limit on Node. It is called between commands, and less often the longer it
   * takes. Without it, the state is charged with twice what its process holds, up to 16 times the size of its snapshot.
   */
  memoryUse?(): MemoryUse;
  /**
   * True if a prepared command would enlarge the state, which it must not change. The leader asks while a member is full, and then
   * fails the command with `E_QUOTA`. Without an answer, only commands of up to 256 bytes pass, until they have added a quarter of
   * the limit.
   */
  grows?(command: Uint8Array, stamp: Stamp): boolean | undefined;
  /**
   * Returns a hash of the whole state as a non-negative safe integer. Equal states must have equal hashes. It is called between
   * commands, and only with `compareStates` or the option `compareStatesEvery`. It must take well under an election timeout.
   */
  stateHash?(): number;
  /**
   * Replaces `stateHash` for `compareStates` if the state is large. The returned function is called until it returns the hash, and should
   * take under a millisecond each time. No command is applied meanwhile. It may be dropped before its end. Without a function, this
   * member is left out of one comparison.
   */
  stateHashInSteps?(): (() => number | undefined) | undefined;
  /**
   * If true, the members compare their hashes after each start and activation, and then within 1 % of their time, and a replay must
   * reproduce the last one. A member whose state is wrong serves only local reads (docs/operating/divergence.md). It needs `stateHash` or `stateHashInSteps`. Default: false.
   */
  readonly compareStates?: boolean;
  /**
   * Returns a sink for the bytes of a snapshot, whose `finish` replaces the whole state. The sink should throw if the bytes are
   * malformed, which stops the member. `version` is the snapshot's `SnapshotReader.version`, or else the `version` of the state
   * machine that wrote it.
   */
  restore(version?: number): SnapshotSink;
  /**
   * Called with the active version at the log entry that raises it, and after each `restore`. A state machine can migrate its state
   * here, so that reads show the new shape before the next command. If it throws, the member stops.
   */
  versionActivated?(version: number): void;
  /**
   * Returns the command that a cluster applies first after it was restored from a backup or forced from one survivor. The state
   * may then have lost writes that clients have seen, so the command can close sessions or advance counters. The result must
   * depend only on the argument.
   */
  recoveryCommand?(recovery: Recovery): RecoveryCommand;
}

/** An amount of memory, as {@link StateMachine.memoryUse} returns it. */
export interface MemoryUse {
  /** The part on the JavaScript heap: objects and strings. */
  readonly heapBytes: number;
  /** All of it, including the heap and the contents of buffers. */
  readonly totalBytes: number;
}

/** Describes how a new cluster got the state of an old one: by a restore from a backup, or by `--force-new-cluster`. */
export interface Recovery {
  readonly cause: 'restore' | 'force';
  /**
   * The wall-clock time at which the cluster was forced. For a restore it is the time of the backup, so that all members build
   * the same command.
   */
  readonly wallMs: number;
}

/** The result of {@link StateMachine.recoveryCommand}. */
export interface RecoveryCommand {
  readonly command: Uint8Array;
  /** The lowest state machine version that supports the command. That version is activated before the command is applied. */
  readonly version: number;
}

/**
 * A streamed response to a read. Each call of `next` should take well under a millisecond. The whole response must reflect the
 * state at the moment of the read, even though commands are applied between calls.
 */
export interface AnswerReader {
  /** The size of the whole response. It may be undefined at first, but must be set by the time `next` first returns bytes. */
  readonly bytes: number | undefined;
  /**
   * Returns the next chunk of at most `maxBytes`, an empty array if this step produced no bytes, or undefined at the end. Neither
   * side may modify a chunk afterwards. It throws if the state at the moment of the read is no longer available.
   */
  next(maxBytes: number): Uint8Array | undefined;
  /** Releases the reader's resources. It is also called if the response is abandoned before its end. */
  close(): void;
}

/** The source of a snapshot's bytes. The replica reads it for about 2 ms at a time, and applies commands in between. */
export interface SnapshotReader {
  /**
   * Returns the next chunk of at most `maxBytes`, or undefined at the end. A chunk need only stay valid until the next call, so a
   * reader may reuse its buffer.
   */
  next(maxBytes: number): Uint8Array | undefined;
  /** Releases the reader's resources. It is also called if the snapshot is abandoned before its end. */
  close(): void;
  /**
   * The version of the snapshot's format. Default: `StateMachine.version`. A member that does not support this version cannot
   * restore the snapshot.
   */
  readonly version?: number;
}

/** Receives the bytes of a snapshot that is being restored. */
export interface SnapshotSink {
  /** Receives the next chunk. Chunk boundaries need not match those of the {@link SnapshotReader}. */
  write(chunk: Uint8Array): void;
  /** Replaces the state with the snapshot. Until this call, the old state must stay intact. */
  finish(): void;
}

/** Receives the reply and the events of one command. It is valid only while that command is being applied. */
export interface ApplySink {
  /**
   * False if no caller waits for the reply and no session stores it, so that encoding the reply can be skipped. The value differs
   * between members, so the state must not depend on it.
   */
  readonly awaited: boolean;
  /**
   * Sets the command's reply, which is empty by default. Call it at most once per command. The sink takes ownership of the bytes.
   */
  reply(result: Uint8Array): void;
  /** Sends an event to the member's subscribers, in log order. */
  emit(event: object): void;
  /**
   * Continues a long-running command over several turns of the event loop. The replica calls `step` repeatedly until it returns
   * true, and only then counts the command as applied. Until then, queries and snapshots must show the state before the command,
   * and the command's bytes stay valid. Restoring a snapshot cancels the remaining steps.
   *
   * Call `goOn` at most once per command. If it is absent, the command must be complete when `apply` returns.
   */
  goOn?(step: () => boolean): void;
}

/**
 * One leader's right to run leader tasks, passed to {@link StateMachine.duties}. It begins when the leader applies a marker entry
 * of its own, and ends with the call `duties(undefined)`. After that `propose` and `at` do nothing, and pending timers do not
 * fire.
 */
export interface Tenure {
  /**
   * A fencing token: each later tenure has a higher number. It is the ordinal of the marker entry that began this tenure, plus an
   * offset after a restore or a forced new cluster.
   */
  readonly number: number;
  /** Returns the leader's monotonic time, in milliseconds. */
  readonly now: () => number;
  /** Returns the cluster time of the last applied entry. A replica always sets this field. */
  readonly clusterMs?: (() => number) | undefined;
  /**
   * Returns the cluster time from the command with this ordinal to the last applied entry, counted from the cluster's first tenure at the
   * earliest. It is never too high, and too low by up to 30 s or a quarter. Members may disagree on it. A replica always sets this field.
   */
  readonly ageMs?: ((ordinal: number) => number) | undefined;
  /**
   * Proposes a command that is fenced by this tenure: if a newer tenure precedes it in the log, all members skip it without
   * calling `apply`. The proposal may be lost without notice, so repeat it if it has not been applied after a while.
   */
  propose(command: Uint8Array): void;
  /** Calls `run` once `now()` has reached `deadlineMs`, and never synchronously within this call. */
  at(deadlineMs: number, run: () => void): { cancel(): void };
}
