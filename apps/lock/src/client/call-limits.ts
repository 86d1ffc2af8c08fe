import { responseTimeoutMs } from './api-path.ts';
import type { EndpointCaller } from './endpoint-caller.ts';
import { LockClientError } from './lock-client-error.ts';
import type { PacedTimeouts } from './paced-timeouts.ts';
import type { SessionManager } from './session-manager.ts';
import { keepProcessAlive, linked, monotonicMs } from './timers.ts';

/** How long a caller wants to wait for a lock. */
export interface Wish {
  readonly name: string;
  readonly tryOnly: boolean;
  readonly timeoutMs: number | undefined;
  readonly signal: AbortSignal | undefined;
}

/** The limits of a running call. */
export interface CallLimits {
  /** Fires at the deadline, with the caller's signal, and when the client is closed. */
  readonly signal: AbortSignal;
  readonly tryOnly: boolean;
  readonly deadlineMs: number;
  /** Registers a function that may serve the call at its deadline, and returns true if it has. */
  readonly atDeadline: (serve: () => boolean) => void;
  /** Must be called when a request that may take the lock leaves this process. Until then, the call fails as `not-applied`. */
  readonly onSend: () => void;
}

/** Runs a call within its caller's limits, and keeps the process alive meanwhile. Rejects only with a `LockClientError`. */
export async function withinLimits<T>(
  {
    caller,
    sessions,
    timeouts,
  }: { readonly caller: EndpointCaller; readonly sessions: SessionManager; readonly timeouts: PacedTimeouts },
  wish: Wish,
  run: (limits: CallLimits) => Promise<T>,
): Promise<T> {
  // A caller that will not wait for the lock must still wait for the service's answer, but not for ever.
  const hasNoTime = wish.timeoutMs !== undefined && !(wish.timeoutMs > 0);
  const timeoutMs = hasNoTime ? responseTimeoutMs : (wish.timeoutMs ?? (wish.tryOnly ? responseTimeoutMs : Infinity));
  const notFree = `timed out waiting for the lock ${JSON.stringify(wish.name)}. Try again.`;
  const scope = linked([wish.signal, sessions.signal]);
  let serve: (() => boolean) | undefined;
  let outcome: LockClientError['outcome'] = 'not-applied';
  const giveUp = (): void =>
    scope.abort(
      new LockClientError(wish.timeoutMs === undefined ? 'E_UNAVAILABLE' : 'E_TIMEOUT', caller.lastFailure ?? notFree, outcome),
    );
  const onTimeout = (): void => {
    // A call that is served at its deadline may need one more request, to raise the lock delay.
    if (serve?.() === true) stopTimer = timeouts.set(giveUp, caller.silenceMs);
    else giveUp();
  };
  let stopTimer = timeoutMs === Infinity ? keepProcessAlive() : timeouts.set(onTimeout, timeoutMs);
  try {
    scope.signal.throwIfAborted();
    const [tryOnly, deadlineMs] = [wish.tryOnly || hasNoTime, monotonicMs() + timeoutMs];
    const onSend = (): void => void (outcome = 'unknown');
    return await run({ signal: scope.signal, tryOnly, deadlineMs, atDeadline: (given) => (serve = given), onSend });
  } catch (error) {
    // The end of the client or of its session has one error for all calls.
    if (error instanceof LockClientError && error.outcome === 'unknown' && outcome === 'not-applied')
      throw new LockClientError(error.code, error.message, outcome, { cause: error });
    if (error instanceof LockClientError)
      throw error.code === 'E_LOCK_HELD' && !wish.tryOnly ? new LockClientError('E_TIMEOUT', notFree, error.outcome) : error;
    throw new LockClientError('E_ABORTED', 'the acquire was aborted by its signal while it waited for the lock.', outcome, {
      cause: error,
    });
  } finally {
    stopTimer();
    scope.unlink();
  }
}
