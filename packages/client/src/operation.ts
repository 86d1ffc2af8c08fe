import type { ConsensusError, ConsensusErrorCode, Index, MemberId, Outcome, ReadChoice, ReadLevel } from '@quorate/interface';

/** Called exactly once, with either an error or a result. */
export type Done = (error: ConsensusError | undefined, result: Uint8Array | undefined) => void;

/** The state of one command or read, from the call to its result. */
export interface Operation {
  readonly body: Uint8Array;
  /** The id that the caller has given a command. */
  readonly id: string | undefined;
  /** The monotonic times at which the call began, and at which it times out. */
  readonly startMs: number;
  readonly deadlineMs: number;
  /** The consistency of a read, or undefined for a command. */
  readonly consistency: ReadLevel | undefined;
  /** The `after` index of a session read, or 0. */
  readonly after: Index;
  readonly onServed: ReadChoice['onServed'];
  /** True for a read that holds back commands and later reads until its caller has been answered. */
  readonly isBarrier: boolean;
  /** The caller's callback. It is undefined once the caller has been given a result or an error. */
  done: Done | undefined;
  /** True while an attempt was sent on the current link and has no reply. At most one attempt is outstanding at a time. */
  outstanding: boolean;
  /** True if an earlier attempt may have taken effect, or still may. For a read, it means that the read was sent before. */
  maybeApplied: boolean;
  /** The known result. With `applied` or `refused` the caller has been answered, but the sequence number may still be in use. */
  state: 'open' | 'applied' | 'refused';
}

/** Creates an unsent operation. It is a command if `read` is undefined. */
export function createOperation(
  body: Uint8Array,
  read: (ReadChoice & { readonly barrier?: boolean }) | undefined,
  caller: { readonly deadlineMs: number; readonly done: Done; readonly id?: string | undefined },
  startMs: number,
): Operation {
  return {
    body,
    id: caller.id,
    startMs,
    deadlineMs: caller.deadlineMs,
    consistency: read && (read.consistency ?? 'linearizable'),
    after: read?.after ?? 0,
    onServed: read?.onServed ?? undefined,
    isBarrier: read?.barrier === true,
    done: caller.done,
    outstanding: false,
    maybeApplied: false,
    state: 'open',
  };
}

/** True if no attempt of the operation can ever take effect, so that it may be renumbered or dropped. */
export function isUnsent(operation: Operation): boolean {
  return operation.state === 'open' && !operation.outstanding && !operation.maybeApplied;
}

/** Returns the outcome to report if the operation is abandoned now. For a read that is always `not-applied`. */
export function outcomeNow(operation: Operation): Outcome {
  return operation.consistency === undefined && (operation.outstanding || operation.maybeApplied) ? 'unknown' : 'not-applied';
}

/** Why an operation failed. */
export interface Reason {
  readonly code: ConsensusErrorCode;
  readonly text: string;
  readonly leader: MemberId | undefined;
}
