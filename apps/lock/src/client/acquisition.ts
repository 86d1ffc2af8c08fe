import { type CallLimits, type Wish, withinLimits } from './call-limits.ts';
import type { ClientSession } from './client-session.ts';
import type { EndpointCaller } from './endpoint-caller.ts';
import { ClientLock, type HeldLock } from './held-lock.ts';
import { LockClientError } from './lock-client-error.ts';
import type { QueueTicket, LocalQueues } from './local-queues.ts';
import { responseTimeoutMs, pathOf, type ResourceKind } from './api-path.ts';
import type { PacedTimeouts } from './paced-timeouts.ts';
import type { CallResponse } from './responses.ts';
import { SharedHold } from './shared-hold.ts';
import { linked, monotonicMs, sleep, unlessAborted } from './timers.ts';
import type { SessionManager } from './session-manager.ts';
import type { TaskSet } from './task-set.ts';

/** The client components that an acquire needs. */
export interface AcquireDependencies {
  readonly caller: EndpointCaller;
  readonly sessions: SessionManager;
  readonly queues: LocalQueues;
  readonly tasks: TaskSet;
  readonly timeouts: PacedTimeouts;
}

/** The parameters of one acquire: which lock, in which mode, and how long to wait. */
export interface AcquireRequest extends Wish {
  readonly kind: ResourceKind;
  /** True for a shared lock, whose readers in this client use one grant. */
  readonly joinsReaders: boolean;
  /** True for permits and node locks, which the service keeps apart within a session. Their holders keep no other caller back. */
  readonly isSeparate: boolean;
  /** The body of the HTTP request, without the fields `session`, `request`, `wait` and `waitMs`. */
  readonly body: Readonly<Record<string, unknown>>;
}

/** The pause after a long poll that has failed, in case a proxy refuses them all. */
const pollAgainMs = 20;
/** The refusals that depend on the state of the lock, so that a copy of the request which a proxy delivers late might still be granted. */
const passingRefusals: ReadonlySet<string> = new Set([
  'E_LOCK_HELD',
  'E_LOCK_USE',
  'E_PERMITS_DIFFER',
  'E_UPGRADE',
  'E_ALREADY_WAITING',
  'E_MEMORY',
  'E_QUOTA',
]);

/** Acquires a lock; rejects with a `LockClientError`. Only a shared lock is anything else than a `ClientLock`. */
export async function acquireLock(parts: AcquireDependencies, given: AcquireRequest): Promise<HeldLock> {
  return withinLimits(parts, given, (limits) => enter(parts, { ...given, tryOnly: limits.tryOnly }, limits));
}

/** Asks the service whether a grant of an ordinary lock still holds. Rejects as `acquireLock` does. */
export function confirmGrant(parts: AcquireDependencies, wish: Wish, token: number): Promise<boolean> {
  const path = `${pathOf('locks', wish.name, 'check')}?token=${token}`;
  return withinLimits(parts, wish, async ({ signal }) => {
    const plan = { method: 'GET', path, signal, attemptMs: responseTimeoutMs, untilMs: () => Infinity, isUrgent: true } as const;
    return (await parts.caller.call(plan)).body['valid'] === true;
  });
}

async function enter(parts: AcquireDependencies, wanted: AcquireRequest, limits: CallLimits): Promise<HeldLock> {
  const { signal, atDeadline } = limits;
  const { kind, name, joinsReaders, isSeparate, tryOnly } = wanted;
  const delayMs = Number(wanted.body['delayMs'] ?? 0);
  for (;;) {
    signal.throwIfAborted();
    const entry = await parts.queues.enter(`${kind} ${isSeparate} ${name}`, { joinsReaders, tryOnly, signal, atDeadline });
    if ('leave' in entry) {
      const lock = await requestGrant(parts, wanted, entry, limits);
      if (isSeparate) entry.leave();
      const hold = joinsReaders ? new SharedHold(lock, delayMs) : undefined;
      const own = hold?.join() ?? lock;
      entry.blocks(hold);
      return own;
    }
    // A grant keeps the longest delay among the requests that have entered it.
    const raise = async (): Promise<unknown> =>
      (await requestGrant(parts, { ...wanted, tryOnly: true }, undefined, limits)).release();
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
  limits: CallLimits,
): Promise<ClientLock> {
  for (;;) {
    let session: ClientSession;
    try {
      session = await parts.sessions.get(limits.signal);
    } catch (error) {
      ticket?.leave();
      throw error;
    }
    const lock = await requestInSession(parts, wanted, { session, ticket, signal: limits.signal, limits });
    if (lock !== undefined) return lock;
  }
}

interface AttemptContext {
  readonly session: ClientSession;
  readonly ticket: QueueTicket | undefined;
  readonly signal: AbortSignal;
  readonly limits: CallLimits;
}

/**
 * Requests the lock in one session. Returns undefined if the caller must retry with a new request, because the session ended
 * before the grant or the service rejected the request number as too old.
 */
async function requestInSession(
  parts: AcquireDependencies,
  wanted: AcquireRequest,
  { session, ticket, signal, limits }: AttemptContext,
): Promise<ClientLock | undefined> {
  const request = session.nextRequest();
  const sent: SentRequest = { wanted, session, request, stage: 'unsent' };
  const both = linked([signal, session.signal]);
  try {
    const token = await poll(parts.caller, sent, { session, ticket, signal: both.signal, limits });
    const { caller, sessions } = parts;
    return new ClientLock({
      caller,
      closing: sessions.signal,
      kind: wanted.kind,
      name: wanted.name,
      session,
      request,
      token,
      ticket,
    });
  } catch (error) {
    if ((!session.check() || session.expireOn(error)) && !signal.aborted) return undefined;
    // The request number is too old: many later requests of this session finished before this one reached a member.
    if (error instanceof LockClientError && error.code === 'E_REQUEST_OVER') return undefined;
    const isRefusedForGood =
      error instanceof LockClientError && error.outcome === 'not-applied' && !passingRefusals.has(error.code);
    ticket?.ends();
    if (sent.stage === 'unsent' || (sent.stage === 'sent' && isRefusedForGood)) ticket?.leave();
    // Keep the position in the local queue until the service has cancelled the request.
    else parts.tasks.run(cancelRequest(sent).finally(() => ticket?.leave()));
    throw error;
  } finally {
    both.unlink();
  }
}

interface SentRequest {
  readonly wanted: AcquireRequest;
  readonly session: ClientSession;
  readonly request: number;
  stage: 'unsent' | 'sent' | 'queued';
}

/**
 * The first request does not wait, so its answer shows at once that the member serves. Long polls follow, and after one has failed, the
 * request starts over in the same way.
 */
async function poll(caller: EndpointCaller, sent: SentRequest, { signal, ticket, limits }: AttemptContext): Promise<number> {
  const { deadlineMs } = limits;
  const { wanted, session, request } = sent;
  const beganMs = monotonicMs();
  const onSend = (): void => {
    if (sent.stage === 'unsent') sent.stage = 'sent';
    limits.onSend();
  };
  const path = pathOf(wanted.kind, wanted.name, wanted.kind === 'elections' ? 'campaign' : 'acquire');
  const wait = wanted.kind === 'elections' ? {} : { wait: !wanted.tryOnly };
  const planOf = (waitMs: number) =>
    ({ method: 'POST', path, body: { ...session.fields, request, waitMs, ...wait, ...wanted.body }, signal }) as const;
  for (let isQueued = false; ;) {
    const answer: CallResponse | undefined = isQueued
      ? await caller.poll(planOf, Math.min(monotonicMs() - beganMs, (deadlineMs - monotonicMs()) / 4))
      : await caller.call({ ...planOf(0), attemptMs: responseTimeoutMs, untilMs: () => session.deadlineMs, deadlineMs, onSend });
    // This process may have been paused while the response was in flight, so check the session's deadline before trusting a
    // grant.
    if (!session.check()) throw session.signal.reason;
    if (answer?.body['status'] === 'granted') return Number(answer.body['token']);
    // A campaign has no form that does not wait, so it is cancelled instead.
    if (wanted.tryOnly) throw new LockClientError('E_LOCK_HELD', 'another candidate leads.', 'unknown');
    isQueued = answer !== undefined;
    if (isQueued) {
      sent.stage = 'queued';
      ticket?.blocks();
    } else await sleep(pollAgainMs, signal);
  }
}

/** Cancels the request, and releases the lock if it was granted in the meantime. Never rejects. */
async function cancelRequest({ wanted: { kind, name }, session, request }: SentRequest): Promise<void> {
  try {
    const { body } = await session.giveBack(pathOf(kind, name, 'cancel'), { request }, 'status');
    if (body['status'] !== 'granted') return;
    const release = pathOf(kind, name, kind === 'elections' ? 'resign' : 'release');
    await session.giveBack(release, { request, token: body['token'] }, 'remaining');
  } catch {
    // The session has ended, or the service has said that the request holds nothing.
  }
}
