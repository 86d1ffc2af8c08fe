import { ConsensusError } from '@quorate/interface';
import type { ReadChoice } from '@quorate/interface';
import { checkCallOptions } from '@quorate/runtime/internal';
import { whenAborted } from './abort-listeners.ts';
import type { CancelSignal } from './abort-listeners.ts';

/** The timeout and cancellation of one call. A command that was already sent to the leader may still take effect after either. */
export interface CallOptions {
  readonly signal?: CancelSignal | undefined;
  /** The timeout in milliseconds. Default: `limits.requestTimeoutMs`. */
  readonly timeoutMs?: number | undefined;
}

/** Options of a command. */
export interface ExecuteOptions extends CallOptions {
  /**
   * Makes the command safe to repeat, at any member: only the first command with this id is applied, and all get its reply. An id has up
   * to 128 bytes, and is remembered for an hour or for the next 100 000 ids, whichever ends first. The call fails with
   * `E_SESSION_EXPIRED` if 16 MiB of later replies have displaced the first one. Default: no id.
   */
  readonly id?: string | undefined;
}

/** Options of a read. */
export interface ReadOptions extends CallOptions, ReadChoice {}

/** The promise-based methods of a {@link Replica}. */
export interface ReplicaFacade {
  /**
   * Replicates a command and resolves with the state machine's reply. Rejects with the errors of `Replica.submit`, or with
   * `E_ABORTED` if the signal is aborted.
   */
  execute(command: Uint8Array, options?: ExecuteOptions): Promise<Uint8Array>;
  /**
   * Reads the state machine, linearizably by default. Rejects with the errors of `Replica.query`, or with `E_ABORTED` if
   * the signal is aborted.
   */
  read(request: Uint8Array, options?: ReadOptions): Promise<Uint8Array>;
  /**
   * Moves leadership to the named voter, or without a name to the voter that comes first in `preferredLeaders` or else has
   * applied the most, and resolves with the new leader's name once a quorum has confirmed that it leads. It may be called on any
   * member.
   *
   * It rejects with `E_NOT_MEMBER` for an unknown name, `E_USAGE` for a learner, `E_UNAVAILABLE` if the target is down or there is
   * no other voter, `E_NOT_CAUGHT_UP` if it lags behind, and with `E_NO_LEADER`,
   * `E_TIMEOUT`, `E_ABORTED` or `E_STOPPED`. If the error's `outcome` is `unknown`, leadership may have moved or still may.
   */
  transferLeadership(name?: string, options?: CallOptions): Promise<string>;
}

/** Starts a call in its callback form. */
type Begin<T> = (done: (error: ConsensusError | undefined, result: T | undefined) => void) => void;

/**
 * Wraps a callback-style call in a promise, which also rejects for invalid arguments. `hasEffects` is true if the call may still
 * take effect after it is aborted, and `onAbort` is called in that event.
 */
export function toPromise<T = Uint8Array>(
  begin: Begin<T>,
  hasEffects: boolean,
  options: CallOptions | undefined,
  onAbort?: () => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    checkCallOptions(options, 0);
    const signal = options?.signal;
    // Most calls cannot be aborted, and do without the closures below.
    if (!signal) return begin((error, result) => (error === undefined ? resolve(result as T) : reject(error)));
    if (signal.aborted) {
      reject(new ConsensusError('E_ABORTED', 'the signal was aborted before the call.', 'not-applied'));
      return;
    }
    const aborted = (): void => {
      unlisten?.();
      reject(new ConsensusError('E_ABORTED', 'the caller stopped waiting.', hasEffects ? 'unknown' : 'not-applied'));
      onAbort?.();
    };
    let answered = false;
    let unlisten: (() => void) | undefined;
    begin((error, result) => {
      answered = true;
      unlisten?.();
      if (error !== undefined) reject(error);
      else resolve(result as T);
    });
    if (!answered) unlisten = whenAborted(signal, aborted);
  });
}
