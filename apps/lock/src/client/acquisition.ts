import type { ClientSession } from './client-session.ts';
import type { EndpointCaller } from './endpoint-caller.ts';
import { ClientLock, type HeldLock } from './held-lock.ts';
import { LockClientError } from './lock-client-error.ts';
import type { QueueTicket, LocalQueues } from './local-queues.ts';
import { responseTimeoutMs, pathOf, type ResourceKind } from './api-path.ts';
import type { CallResponse } from './responses.ts';
import { SharedHold } from './shared-hold.ts';
import { keepProcessAlive, linked, maxTimerMs, sleep, unlessAborted } from './timers.ts';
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
  /** True for a shared lock, whose readers in this client use one grant. */
  readonly joinsReaders: boolean;
  /** True for permits and node locks, which the service keeps apart within a session. Their holders keep no other caller back. */
  readonly isSeparate: boolean;
  readonly tryOnly: boolean;
  readonly timeoutMs: number | undefined;
  readonly signal: AbortSignal | undefined;
  /** The body of the HTTP request, without the fields `session`, `request`, `wait` and `waitMs`. */
  readonly body: Readonly<Record<string, unknown>>;
}

/** The pause after a long poll that has failed, in case a proxy refuses them all. */
const pollAgainMs = 20;

/** Acquires a lock; rejects with a `LockClientError`. Only a shared lock is anything else than a `ClientLock`. */
export async function acquireLock(parts: AcquireDependencies, given: AcquireRequest): Promise<HeldLock> {
  pathOf(given.kind, given.name, '');
  // A caller that will not wait for the lock must still wait for the service's answer, but not for ever.
  const hasNoTime = given.timeoutMs !== undefined && !(given.timeoutMs > 0);
  const wanted = hasNoTime ? { ...given, tryOnly: true } : given;
  const timeoutMs = hasNoTime ? responseTimeoutMs : (given.timeoutMs ?? (given.tryOnly ? responseTimeoutMs : Infinity));
  const notFree = `timed out waiting for the lock ${JSON.stringify(given.name)}. Try again.`;
  const scope = linked([wanted.signal, parts.sessions.signal]);
  const onTimeout = (): void =>
    scope.abort(
      new LockClientError(
        given.timeoutMs === undefined ? 'E_UNAVAILABLE' : 'E_TIMEOUT',
        parts.caller.lastFailure ?? notFree,
        'unknown',
      ),
    );
  const timer = timeoutMs === Infinity ? undefined : setTimeout(onTimeout, Math.min(timeoutMs, maxTimerMs));
  const allowExit = keepProcessAlive();
  try {
    scope.signal.throwIfAborted();
    return await enter(parts, wanted, scope.signal);
  } catch (error) {
    if (error instanceof LockClientError)
      throw error.code === 'E_LOCK_HELD' && !given.tryOnly ? new LockClientError('E_TIMEOUT', notFree, error.outcome) : error;
    throw new LockClientError('E_ABORTED', 'the acquire was aborted by its signal while it waited for the lock.', 'unknown', {
      cause: error,
    });
  } finally {
    clearTimeout(timer);
    allowExit();
    scope.unlink();
  }
}

async function enter(parts: AcquireDependencies, wanted: AcquireRequest, signal: AbortSignal): Promise<HeldLock> {
  const { kind, name, joinsReaders, isSeparate, tryOnly } = wanted;
  const delayMs = Number(wanted.body['delayMs'] ?? 0);
  for (;;) {
    const entry = await parts.queues.enter(`${kind} ${isSeparate} ${name}`, { joinsReaders, tryOnly, signal });
    if ('leave' in entry) {
      const lock = await requestGrant(parts, wanted, entry, signal);
      if (isSeparate) entry.leave();
      const hold = joinsReaders ? new SharedHold(lock, delayMs) : undefined;
      const own = hold?.join() ?? lock;
      entry.blocks(hold);
      return own;
    }
    // A grant keeps the longest delay among the requests that have entered it.
    const raise = async (): Promise<unknown> =>
      (await requestGrant(parts, { ...wanted, tryOnly: true }, undefined, signal)).release();
    try {
      await unlessAborted(entry.hold.delayAtLeast(delayMs, raise), signal);
    } catch (error) {
      parts.tasks.run(entry.lock.release().then(ignore, ignore));
      throw error;
    }
    if (entry.lock.remainingMs() > 0) return entry.lock;
  }
}

const ignore = (): void => undefined;

async function requestGrant(
  parts: AcquireDependencies,
  wanted: AcquireRequest,
  ticket: QueueTicket | undefined,
  signal: AbortSignal,
): Promise<ClientLock> {
  for (;;) {
    let session: ClientSession;
    try {
      session = await parts.sessions.get(signal);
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
    const token = await poll(parts.caller, { wanted, session, request, signal: both.signal, ticket });
    return new ClientLock({ ...parts, kind: wanted.kind, name: wanted.name, session, request, token, ticket });
  } catch (error) {
    if ((session.signal.aborted || session.expireOn(error)) && !signal.aborted) return undefined;
    // The request number is too old: many later requests of this session finished before this one reached a member.
    if (error instanceof LockClientError && error.code === 'E_REQUEST_OVER') return undefined;
    const refused = error instanceof LockClientError && error.outcome === 'not-applied';
    ticket?.ends();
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

/**
 * The first request does not wait, so its answer shows at once that the member serves. Long polls follow, and after one has failed, the
 * request starts over in the same way.
 */
async function poll(
  caller: EndpointCaller,
  { wanted, session, request, signal, ticket }: SentRequest & AttemptContext,
): Promise<number> {
  const path = pathOf(wanted.kind, wanted.name, wanted.kind === 'elections' ? 'campaign' : 'acquire');
  const wait = wanted.kind === 'elections' ? {} : { wait: !wanted.tryOnly };
  const planOf = (waitMs: number) =>
    ({ method: 'POST', path, body: { ...session.fields, request, waitMs, ...wait, ...wanted.body }, signal }) as const;
  for (let isQueued = false; ;) {
    const answer: CallResponse | undefined = isQueued
      ? await caller.poll(planOf)
      : await caller.call({ ...planOf(0), attemptMs: responseTimeoutMs, untilMs: () => session.deadlineMs });
    // This process may have been paused while the response was in flight, so check the session's deadline before trusting a
    // grant.
    if (!session.check()) throw session.signal.reason;
    if (answer?.body['status'] === 'granted') return Number(answer.body['token']);
    // A campaign has no form that does not wait, so it is cancelled instead.
    if (wanted.tryOnly) throw new LockClientError('E_LOCK_HELD', 'another candidate leads.', 'unknown');
    isQueued = answer !== undefined;
    if (isQueued) ticket?.blocks();
    else await sleep(pollAgainMs, signal);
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
    isUrgent: true,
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
