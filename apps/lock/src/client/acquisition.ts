import type { ClientSession } from './client-session.ts';
import type { EndpointCaller } from './endpoint-caller.ts';
import { ClientLock } from './held-lock.ts';
import { LockClientError } from './lock-client-error.ts';
import type { QueueTicket, LocalQueues } from './local-queues.ts';
import { responseTimeoutMs, pathOf, type ResourceKind } from './api-path.ts';
import { keepProcessAlive, linked, maxTimerMs } from './timers.ts';
import type { SessionManager } from './session-manager.ts';
import type { TaskSet } from './task-set.ts';

/** The client components that an acquire needs. */
export interface AcquireDependencies {
  readonly caller: EndpointCaller;
  readonly sessions: SessionManager;
  readonly queues: LocalQueues;
  readonly tasks: TaskSet;
}

/** The parameters of one acquire: which lock, in which mode, and how long to wait. */
export interface AcquireRequest {
  readonly kind: ResourceKind;
  readonly name: string;
  readonly shared: boolean;
  /**
   * True if callers within this client must queue locally for the name. Semaphore permits and node locks do not need that,
   * because the service keeps their requests apart even within one session.
   */
  readonly queuesLocally: boolean;
  readonly tryOnly: boolean;
  readonly timeoutMs: number;
  readonly signal: AbortSignal | undefined;
  /** The body of the HTTP request, without the fields `session`, `request` and `waitMs`. */
  readonly body: object;
}

/** The duration of one long poll. */
const pollMs = 10_000;

/** Acquires a lock; rejects with a `LockClientError`. */
export async function acquireLock(parts: AcquireDependencies, wanted: AcquireRequest): Promise<ClientLock> {
  pathOf(wanted.kind, wanted.name, '');
  const scope = linked([wanted.signal, parts.sessions.signal]);
  const onTimeout = (): void => {
    const text = parts.caller.lastFailure ?? 'timed out waiting for the lock. Try again.';
    scope.abort(new LockClientError('E_TIMEOUT', text, 'unknown'));
  };
  const timer = wanted.timeoutMs === Infinity ? undefined : setTimeout(onTimeout, Math.min(wanted.timeoutMs, maxTimerMs));
  const allowExit = keepProcessAlive();
  try {
    scope.signal.throwIfAborted();
    return await enter(parts, wanted, scope.signal);
  } catch (error) {
    if (error instanceof LockClientError) throw error;
    throw new LockClientError('E_ABORTED', 'the acquire was aborted by its signal while it waited for the lock.', 'unknown', {
      cause: error,
    });
  } finally {
    clearTimeout(timer);
    allowExit();
    scope.unlink();
  }
}

async function enter(parts: AcquireDependencies, wanted: AcquireRequest, signal: AbortSignal): Promise<ClientLock> {
  const { queues, sessions } = parts;
  const ticket = wanted.queuesLocally
    ? await queues.enter(wanted.name, { shared: wanted.shared, tryOnly: wanted.tryOnly, signal })
    : undefined;
  for (;;) {
    let session: ClientSession;
    try {
      session = await sessions.get(signal);
    } catch (error) {
      ticket?.leave();
      throw error;
    }
    const lock = await requestInSession(parts, wanted, { session, ticket, signal });
    if (lock !== undefined) return lock;
  }
}

interface AttemptContext {
  readonly session: ClientSession;
  readonly ticket: QueueTicket | undefined;
  readonly signal: AbortSignal;
}

/**
 * Requests the lock in one session. Returns undefined if the caller must retry with a new request, because the session ended
 * before the grant or the service rejected the request number as too old.
 */
async function requestInSession(
  parts: AcquireDependencies,
  wanted: AcquireRequest,
  { session, ticket, signal }: AttemptContext,
): Promise<ClientLock | undefined> {
  const request = session.nextRequest();
  const both = linked([signal, session.signal]);
  try {
    const token = await poll(parts.caller, { wanted, session, request, signal: both.signal });
    ticket?.granted();
    return new ClientLock({ ...parts, kind: wanted.kind, name: wanted.name, session, request, token, ticket });
  } catch (error) {
    if ((session.signal.aborted || session.expireOn(error)) && !signal.aborted) return undefined;
    // The request number is too old: many later requests of this session finished before this one reached a member.
    if (error instanceof LockClientError && error.code === 'E_REQUEST_OVER') return undefined;
    const refused = error instanceof LockClientError && error.outcome === 'not-applied';
    if (refused) ticket?.leave();
    // Keep the position in the local queue until the service has cancelled the request.
    else parts.tasks.run(cancelRequest(parts.caller, { wanted, session, request }).finally(() => ticket?.leave()));
    throw error;
  } finally {
    both.unlink();
  }
}

interface SentRequest {
  readonly wanted: AcquireRequest;
  readonly session: ClientSession;
  readonly request: number;
}

async function poll(
  caller: EndpointCaller,
  { wanted, session, request, signal }: SentRequest & { readonly signal: AbortSignal },
): Promise<number> {
  const path = pathOf(wanted.kind, wanted.name, wanted.kind === 'elections' ? 'campaign' : 'acquire');
  for (;;) {
    const body = { ...session.fields, request, waitMs: pollMs, ...wanted.body };
    const untilMs = (): number => session.deadlineMs;
    const answer = await caller.call({ method: 'POST', path, body, signal, attemptMs: pollMs + responseTimeoutMs, untilMs });
    // This process may have been paused while the response was in flight, so check the session's deadline before trusting a
    // grant.
    if (!session.check()) throw session.signal.reason;
    if (answer.body['status'] === 'granted') return Number(answer.body['token']);
  }
}

/**
 * Cancels the request, and releases the lock if it was granted in the meantime. Never rejects: if this fails, the end of the
 * session cleans up.
 */
async function cancelRequest(caller: EndpointCaller, { wanted, session, request }: SentRequest): Promise<void> {
  const plan = {
    method: 'POST',
    signal: session.signal,
    attemptMs: responseTimeoutMs,
    untilMs: (): number => session.deadlineMs,
  } as const;
  try {
    const cancel = { path: pathOf(wanted.kind, wanted.name, 'cancel'), body: { ...session.fields, request } };
    const { body } = await caller.call({ ...plan, ...cancel });
    if (body['status'] !== 'granted') return;
    const release = pathOf(wanted.kind, wanted.name, wanted.kind === 'elections' ? 'resign' : 'release');
    await caller.call({ ...plan, path: release, body: { ...session.fields, request, token: body['token'] } });
  } catch {
    // The session has ended, or no member responded before it expired. Either way nothing is left to cancel.
  }
}
