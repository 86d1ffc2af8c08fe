import { checkCallOptions, ConsensusError } from '@quorate/interface';
import type { ReadChoice } from '@quorate/interface';

/** The part of an `AbortSignal` that a replica uses. */
export interface CancelSignal {
  readonly aborted: boolean;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}

/**
 * The time limit of a call, and a way to cancel it. A command that was handed over may still take effect after its caller stops waiting.
 */
export interface CallOptions {
  readonly signal?: CancelSignal;
  /** Default: `limits.requestTimeoutMs`. */
  readonly timeoutMs?: number;
}

/** Options of a read. */
export interface ReadOptions extends CallOptions, ReadChoice {}

/** The promise form of a replica. Only this file uses promises. */
export interface ReplicaFacade {
  /** `submit` as a promise. Rejects with a `ConsensusError`, with `E_ABORTED` after the signal. */
  execute(command: Uint8Array, options?: CallOptions): Promise<Uint8Array>;
  /** `query` as a promise; rejects with a `ConsensusError`. */
  read(request: Uint8Array, options?: ReadOptions): Promise<Uint8Array>;
}

/** Starts a call in its callback form. */
type Begin<T> = (done: (error: ConsensusError | undefined, result: T | undefined) => void) => void;

/**
 * Runs a call in its callback form as a promise, which also reports invalid arguments. `effects`: a call may still take effect after its
 * caller stops waiting.
 */
export function promised<T = Uint8Array>(begin: Begin<T>, effects: boolean, options: CallOptions | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    checkCallOptions(options, 0);
    const signal = options?.signal;
    if (signal?.aborted === true) {
      reject(new ConsensusError('E_ABORTED', 'the signal was aborted before the call.', 'not-applied'));
      return;
    }
    const aborted = (): void => {
      reject(new ConsensusError('E_ABORTED', 'the caller stopped waiting.', effects ? 'unknown' : 'not-applied'));
    };
    let answered = false;
    begin((error, result) => {
      answered = true;
      signal?.removeEventListener('abort', aborted);
      if (error !== undefined) reject(error);
      else resolve(result as T);
    });
    if (!answered) signal?.addEventListener('abort', aborted);
  });
}
