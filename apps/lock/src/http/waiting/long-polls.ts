import type { LockReply } from '@quorate/codec-protobuf/lock';
import { decodeLockReply, lockQueries } from '../../machine/lock-commands.ts';
import type { GrantedEvent, WaitEndedEvent } from '../../machine/lock-event.ts';
import type { Call } from '../call.ts';
import { apiError, refusalError } from '../api-error.ts';
import type { LockApi, UseReply } from '../lock-api.ts';
import { hasOtherKey, withSessionKey } from '../session-keys.ts';

/** One open long poll. */
interface Wait {
  readonly call: Call;
  /** The acquire command, which is proposed again after a snapshot was installed. */
  readonly command: Uint8Array;
  readonly ahead: number;
  timer: { cancel(): void } | undefined;
}

/** The fields that identify an acquire request. */
type RequestId = Pick<GrantedEvent, 'session' | 'lock' | 'request'>;

/** An acquire, with the options of its long poll. */
export interface WaitRequest extends RequestId {
  /** True if `lock` is the path of a node lock. */
  readonly isNodeLock: boolean;
  readonly command: Uint8Array;
  /** The maximum duration of the long poll. With 0, the response is sent at once. */
  readonly waitMs: number;
  /** The command that cancels the request when the client disconnects. If undefined, the request stays in the queue. */
  readonly cancelCommand: Uint8Array | undefined;
}

const sessionEnded = apiError(410, 'E_NO_SESSION', 'the session ended while the request waited. Open a new session.');
const cancelled = apiError(
  409,
  'E_REQUEST_OVER',
  'the request was cancelled while it waited. To try again, use a higher request number.',
);

/**
 * Serves the long polls of acquires. The reply "queued" and the event "granted" arrive in log order, and a poll is registered
 * before its reply callback returns, so no grant is missed. A client that loses its connection repeats the request at any member.
 */
export class LongPolls {
  /** The number of open long polls, including acquires that are not applied yet. */
  count = 0;
  private readonly api: LockApi;
  private readonly waits = new Map<string, Wait>();

  constructor(api: LockApi) {
    this.api = api;
  }

  /** Proposes a new acquire, and responds when the lock is granted or the long poll times out. */
  acquire(call: Call, request: WaitRequest): void {
    const { options } = this.api;
    if (this.count >= options.maxWaits) {
      call.fail(
        apiError(
          429,
          'E_OVERLOADED',
          'too many requests are waiting for locks at this member. Use another member, or try again later.',
        ),
      );
      return undefined;
    }
    this.count += 1;
    const untilMs = options.host.monotonicMs() + request.waitMs;
    if (request.isNodeLock) this.api.nodeLocks.count(request.lock, 1);
    call.onClosed = () => {
      this.count -= 1;
      if (request.isNodeLock) this.api.nodeLocks.count(request.lock, -1);
      this.leave(call, request);
    };
    const register: UseReply = (_call, reply) => this.register(call, { ...request, untilMs, reply });
    if (this.repeated(call, request) === undefined) return this.api.submit(call, request.command, register);
    // Polling again changes nothing, so it is a read. This member may lag, and therefore looks once more after it has caught up.
    return this.api.query(call, lockQueries.totals(), () => {
      const reply = this.repeated(call, request);
      if (reply === undefined) this.api.submit(call, request.command, register);
      else register(call, reply);
    });
  }

  private repeated(call: Call, { command }: WaitRequest): LockReply | undefined {
    return hasOtherKey(this.api, call) ? undefined : this.api.options.machine.repeated(command);
  }

  granted(id: RequestId & Pick<GrantedEvent, 'token'>, isNodeLock = false): void {
    const wait = this.waits.get(keyOf(id, isNodeLock));
    if (wait !== undefined) wait.call.json(200, { status: 'granted', token: id.token });
  }

  ended(id: RequestId & Pick<WaitEndedEvent, 'cause'>, isNodeLock = false): void {
    const wait = this.waits.get(keyOf(id, isNodeLock));
    if (wait !== undefined) wait.call.fail(id.cause === 'cancelled' ? cancelled : sessionEnded);
  }

  /**
   * Proposes the acquires again after a snapshot was installed, because grants inside a snapshot emit no events. That is safe: a
   * repeated request number returns the existing grant.
   */
  resync(): void {
    const { replica } = this.api.options;
    for (const wait of this.waits.values()) {
      replica.submit(withSessionKey(wait.call, wait.command), this.api.deadlineMs, (_error, bytes) => {
        // If this fails, the poll times out and the client polls again.
        const reply = bytes === undefined ? undefined : decodeLockReply(bytes);
        if (reply?.kind === 'granted') wait.call.json(200, { status: 'granted', token: reply.token });
        else if (reply?.kind === 'refused') wait.call.fail(refusalError(reply.code));
      });
    }
  }

  close(): void {
    for (const wait of this.waits.values()) respondWaiting(wait);
  }

  private register(call: Call, request: WaitRequest & { readonly untilMs: number; readonly reply: LockReply }): void {
    const { reply, untilMs } = request;
    if (reply.kind === 'granted') return call.json(200, { status: 'granted', token: reply.token });
    const ahead = reply.kind === 'queued' ? reply.ahead : 0;
    if (call.isDone) return this.leave(call, request);
    const { host } = this.api.options;
    const wait: Wait = { call, command: request.command, ahead, timer: undefined };
    if (request.waitMs === 0 || host.monotonicMs() >= untilMs || this.api.stopping) return respondWaiting(wait);
    const key = keyOf(request, request.isNodeLock);
    // A second poll for the same request replaces the first, whose client has most likely disconnected.
    const earlier = this.waits.get(key);
    if (earlier !== undefined) respondWaiting(earlier);
    this.waits.set(key, wait);
    wait.timer = host.at(untilMs, () => respondWaiting(wait));
    return undefined;
  }

  /** Cleans up after the response was sent or the client disconnected. */
  private leave(call: Call, request: WaitRequest): void {
    const key = keyOf(request, request.isNodeLock);
    const wait = this.waits.get(key);
    if (wait?.call === call) {
      this.waits.delete(key);
      wait.timer?.cancel();
    }
    if (request.cancelCommand === undefined || call.response.writableFinished) return;
    // If this fails, the request waits until its session ends.
    this.api.options.replica.submit(withSessionKey(call, request.cancelCommand), this.api.deadlineMs, () => undefined, true);
  }
}

/** Ends a long poll without a grant. The request keeps its position in the queue. */
function respondWaiting({ call, ahead, timer }: Wait): void {
  timer?.cancel();
  call.json(202, { status: 'waiting', ahead, next: 'Poll again with the same session and request, at this or another member.' });
}

function keyOf({ session, lock, request }: RequestId, isNodeLock: boolean): string {
  return `${session} ${request} ${isNodeLock} ${lock}`;
}
