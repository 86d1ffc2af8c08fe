/// <reference lib="esnext.disposable" preserve="true" />
import type { ClientSession } from './client-session.ts';
import { responseTimeoutMs, pathOf, type ResourceKind } from './api-path.ts';
import type { EndpointCaller } from './endpoint-caller.ts';
import { LockClientError } from './lock-client-error.ts';
import type { QueueTicket } from './local-queues.ts';
import { keepProcessAlive, monotonicMs, onAbort } from './timers.ts';

/** A lock that this client holds, or has held. */
export interface HeldLock {
  readonly name: string;
  /**
   * The fencing token, which is higher than that of every earlier grant. Send it with every access to the protected resource, and let the
   * resource refuse tokens below the highest one that it has seen. Nothing else stops a holder that was paused and does not know that it
   * has lost the lock.
   */
  readonly token: number;
  /**
   * Fires at the client's `close`, and when the lock is released or lost with its session, in the last case no later than the client's own session deadline.
   * It does not fire if an administrator force-releases the lock: `check` reveals that, and the resource detects it by the token.
   */
  readonly signal: AbortSignal;
  /**
   * Returns the milliseconds for which the lock is guaranteed to stay held without another renewal, or 0 if it is lost or
   * released.
   */
  remainingMs(): number;
  /**
   * Releases the lock; repeated calls return the same promise. Resolves with false if the lock was already lost. It retries until
   * the service confirms the release or the session ends, and rejects only with errors that indicate a bug.
   */
  release(): Promise<boolean>;
  /** Calls `release`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** What a {@link ClientLock} is created from. */
export interface ClientLockParts {
  readonly caller: EndpointCaller;
  /** Fires at the client's `close`. The session, and so this lock, may last longer. */
  readonly closing: AbortSignal;
  readonly kind: ResourceKind;
  readonly name: string;
  readonly session: ClientSession;
  readonly request: number;
  readonly token: number;
  readonly ticket: QueueTicket | undefined;
}

/** A lock that belongs to a session of this client. */
export class ClientLock implements HeldLock {
  readonly name: string;
  readonly token: number;
  readonly signal: AbortSignal;
  private readonly parts: ClientLockParts;
  private readonly controller = new AbortController();
  private readonly allowExit = keepProcessAlive();
  private readonly forget: () => void;
  private released: Promise<boolean> | undefined;

  constructor(parts: ClientLockParts) {
    this.parts = parts;
    this.name = parts.name;
    this.token = parts.token;
    this.signal = this.controller.signal;
    const closing = (): void => this.controller.abort(parts.closing.reason);
    const undo = [onAbort(parts.session.signal, this.lost), onAbort(parts.closing, closing)];
    this.forget = () => undo.forEach((one) => one());
    // The client or the session may have ended since the grant arrived, and an aborted signal does not fire again.
    if (parts.closing.aborted) closing();
    if (parts.session.signal.aborted) this.lost();
  }

  /** True until the release or the end of the session, even if `close` has told the holder to stop. */
  get isHeld(): boolean {
    return this.released === undefined && this.parts.session.check();
  }

  remainingMs(): number {
    const { session } = this.parts;
    return session.check() && !this.signal.aborted ? session.deadlineMs - monotonicMs() : 0;
  }

  release(): Promise<boolean> {
    this.released ??= this.releaseOnce();
    return this.released;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.release();
  }

  /** Sends a request about this lock, with the holder's session and token. */
  async call(verb: string, fields: object): Promise<void> {
    const { caller, closing, kind, name, session, token } = this.parts;
    closing.throwIfAborted();
    try {
      await caller.call({
        method: 'POST',
        path: pathOf(kind, name, verb),
        body: { ...session.fields, token, ...fields },
        signal: session.signal,
        attemptMs: responseTimeoutMs,
        untilMs: () => session.deadlineMs,
        isUrgent: true,
      });
    } catch (error) {
      // If the session is gone, its other locks are lost too. Tell their holders now instead of at the next renewal.
      session.expireOn(error);
      throw error;
    }
  }

  /** Asks whether an administrator has left this grant alone. Without an answer, that is assumed for as long as the session lasts. */
  async isValid(): Promise<boolean> {
    return (await this.ask(`check?token=${this.token}`))['valid'] !== false && this.parts.session.check();
  }

  /** Asks how many requests wait for the lock. Without an answer, none is assumed. */
  async waiting(): Promise<number> {
    return Number((await this.ask(''))['waiting'] ?? 0);
  }

  private async ask(action: string): Promise<Readonly<Record<string, unknown>>> {
    const { caller, kind, name, session } = this.parts;
    const path = action === '' ? `${pathOf(kind, name, '').slice(0, -1)}?limit=1` : pathOf(kind, name, action);
    const plan = {
      method: 'GET',
      path,
      signal: session.signal,
      attemptMs: responseTimeoutMs,
      untilMs: () => session.deadlineMs,
      isUrgent: true,
    } as const;
    return (await caller.call(plan).catch(() => undefined))?.body ?? {};
  }

  private async releaseOnce(): Promise<boolean> {
    const { kind, name, session, request, token } = this.parts;
    if (!session.check()) return false;
    // Abort the signal first, so that work under the lock stops before another client can acquire it.
    this.controller.abort(releasedError());
    this.parts.ticket?.ends();
    try {
      await session.giveBack(pathOf(kind, name, kind === 'elections' ? 'resign' : 'release'), { request, token }, 'remaining');
      return true;
    } catch (error) {
      if (session.signal.aborted) return false;
      // An earlier attempt may have released the lock, and the service remembers only a session's last few releases.
      if (error instanceof LockClientError && error.code === 'E_NOT_HELD' && error.outcome === 'unknown') return true;
      if (error instanceof LockClientError && lossCodes.has(error.code)) return false;
      throw error;
    } finally {
      this.leave();
    }
  }

  private readonly lost = (): void => {
    this.controller.abort(this.parts.session.signal.reason);
    this.leave();
  };

  private leave(): void {
    this.forget();
    this.allowExit();
    this.parts.ticket?.leave();
  }
}

export function releasedError(): LockClientError {
  return new LockClientError('E_RELEASED', 'the lock was released.', 'not-applied');
}

/**
 * Error codes that mean that the lock is already lost: it was force-released, its session ended, or no member responded before
 * the session expired.
 */
const lossCodes: ReadonlySet<string> = new Set(['E_NOT_HELD', 'E_NO_SESSION', 'E_UNAVAILABLE']);
