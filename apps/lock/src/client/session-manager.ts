import { ClientSession } from './client-session.ts';
import type { EndpointCaller } from './endpoint-caller.ts';
import { LockClientError } from './lock-client-error.ts';
import type { ResolvedOptions } from './options.ts';
import { isForeignError } from './responses.ts';
import { linked, monotonicMs, unlessAborted } from './timers.ts';
import type { TaskSet } from './task-set.ts';

const openTimeoutMs = 10_000;
/** This leaves time to pass some silent members, each of which costs a second. */
const closeTimeoutMs = 4000;

/** Opens a session when a call needs one, and keeps it alive. */
export class SessionManager {
  private readonly options: ResolvedOptions;
  private readonly caller: EndpointCaller;
  private readonly tasks: TaskSet;
  private readonly closing = new AbortController();
  private session: ClientSession | undefined;
  private opening: Promise<ClientSession> | undefined;

  constructor(options: ResolvedOptions, caller: EndpointCaller, tasks: TaskSet) {
    this.options = options;
    this.caller = caller;
    this.tasks = tasks;
  }

  /** Fires when the client is closed. */
  get signal(): AbortSignal {
    return this.closing.signal;
  }

  /**
   * Resolves with the current session, opening a new one if necessary. Rejects with a `LockClientError` or with the signal's
   * reason.
   */
  get(signal: AbortSignal): Promise<ClientSession> {
    const { session } = this;
    if (session?.check() === true) return Promise.resolve(session);
    return unlessAborted((this.opening ??= this.open()), signal);
  }

  /** Fires `signal`, which ends all calls and tells all holders to stop. The session is still renewed. */
  stop(): void {
    this.closing.abort(new LockClientError('E_CLOSED', 'the client is closed. Create a new one with lockClient().', 'unknown'));
  }

  /** Ends the session after `stop`. If no member can be reached, its locks stay held until the session expires. */
  async close(): Promise<void> {
    const { session } = this;
    if (session?.check() === true) await this.endSession(session, this.signal.reason as LockClientError);
  }

  private async endSession(session: ClientSession, reason: LockClientError): Promise<void> {
    session.end(reason);
    const timeoutMs = Math.min(closeTimeoutMs, session.ttlMs);
    const untilMs = monotonicMs() + timeoutMs;
    const scope = linked([]);
    // The timer also keeps the process alive between two attempts.
    const timer = setTimeout(() => scope.abort(reason), timeoutMs);
    await this.caller
      .call({
        method: 'DELETE',
        path: session.path(''),
        signal: scope.signal,
        attemptMs: timeoutMs,
        untilMs: () => untilMs,
        background: true,
        isFinal: (answer) => !isForeignError(answer),
      })
      .catch(() => undefined);
    clearTimeout(timer);
  }

  private open(): Promise<ClientSession> {
    const opening = this.openOne();
    this.tasks.run(this.forget(opening));
    return opening;
  }

  /**
   * Clears `opening` once the attempt has settled. This runs as a background task, because all callers may have stopped waiting.
   */
  private async forget(opening: Promise<ClientSession>): Promise<void> {
    await opening.catch(() => undefined);
    this.opening = undefined;
  }

  private async openOne(): Promise<ClientSession> {
    const { ttlMs, name, onEvent } = this.options;
    for (;;) {
      const answer = await this.caller.call({
        method: 'POST',
        path: '/v1/sessions',
        body: { ttlMs, name },
        signal: this.signal,
        attemptMs: Math.min(ttlMs, openTimeoutMs),
        untilMs: () => Infinity,
        // The acquires that wait for the session keep the process alive, and all of them may give up.
        background: true,
      });
      const session = new ClientSession({
        caller: this.caller,
        id: Number(answer.body['session']),
        key: answer.body['sessionKey'],
        ttlMs,
        sentMs: answer.sentMs,
        onEvent,
      });
      if (this.signal.aborted) {
        // The client was closed while the session was being opened, so `close` could not end this session.
        await this.endSession(session, this.signal.reason as LockClientError);
        this.signal.throwIfAborted();
      }
      if (!session.check()) continue;
      this.session = session;
      this.tasks.run(session.keepAlive());
      return session;
    }
  }
}
