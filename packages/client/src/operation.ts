import type { ConsensusError, ConsensusErrorCode, Index, MemberId, Outcome, ReadChoice, ReadLevel } from '@quorate/interface';

/** Called exactly once, with either an error or a result. */
export type Done = (error: ConsensusError | undefined, result: Uint8Array | undefined) => void;

/** One command or read from call to answer. */
export interface Operation {
  readonly body: Uint8Array;
  /** Monotonic milliseconds. */
  readonly deadlineMs: number;
  /** The consistency of a read. Undefined: a command. */
  readonly consistency: ReadLevel | undefined;
  /** The index that the caller of a session read has named; else 0. */
  readonly after: Index;
  readonly onServed: ReadChoice['onServed'];
  /** Undefined once the caller has its result. */
  done: Done | undefined;
  /** True while the operation is sent on the present link and not answered. At most one sending of an operation is outstanding. */
  outstanding: boolean;
  /** True where an earlier sending may have taken effect, or still may. For a read: it was sent before. */
  maybe: boolean;
  /** The result as far as it is known. `applied` and `refused` free the caller, but not always the sequence number. */
  state: 'open' | 'applied' | 'refused';
}

/** Creates an operation that was not sent yet. `read` undefined: a command. */
export function createOperation(
  body: Uint8Array,
  read: ReadChoice | undefined,
  caller: { readonly deadlineMs: number; readonly done: Done },
): Operation {
  return {
    body,
    deadlineMs: caller.deadlineMs,
    consistency: read && (read.consistency ?? 'linearizable'),
    after: read?.after ?? 0,
    onServed: read?.onServed ?? undefined,
    done: caller.done,
    outstanding: false,
    maybe: false,
    state: 'open',
  };
}

/** True where no sending of the operation can ever take effect: it may get another number, or be dropped. */
export function isUnsent(operation: Operation): boolean {
  return operation.state === 'open' && !operation.outstanding && !operation.maybe;
}

/** The outcome to report if the operation is given up now. A read changes nothing, so its outcome is always `not-applied`. */
export function outcomeNow(operation: Operation): Outcome {
  return operation.consistency === undefined && (operation.outstanding || operation.maybe) ? 'unknown' : 'not-applied';
}

/** Why an operation failed. */
export interface Reason {
  readonly code: ConsensusErrorCode;
  readonly text: string;
  readonly leader: MemberId | undefined;
}
