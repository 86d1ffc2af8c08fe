import { acquireLock, type AcquireRequest } from './acquisition.ts';
import { responseTimeoutMs, pathOf, type ResourceKind } from './api-path.ts';
import { observeLeaders, type Leader } from './election-stream.ts';
import { EndpointCaller } from './endpoint-caller.ts';
import type { ClientLock, HeldLock } from './held-lock.ts';
import { LocalQueues } from './local-queues.ts';
import {
  resolveOptions,
  type AcquireOptions,
  type CampaignOptions,
  type LockClientOptions,
  type NodeLockOptions,
  type ObserveOptions,
  type ResolvedOptions,
} from './options.ts';
import { linked, monotonicMs } from './timers.ts';
import { SessionManager } from './session-manager.ts';
import { TaskSet } from './task-set.ts';

/** The leadership of an election: a lock whose holder publishes a value to observers. */
export interface Leadership extends Omit<HeldLock, 'release'> {
  /** Replaces the value that observers see. Rejects with `E_NOT_HELD` if the leadership was lost. */
  proclaim(value: string): Promise<void>;
  /** Gives up the leadership. Resolves with false if it was already lost. */
  resign(): Promise<boolean>;
}

/** The result of checking a token. */
export interface TokenCheck {
  readonly valid: boolean;
  /** The highest token among the current holders, or 0 if the lock is not held. */
  readonly newest: number;
}

/**
 * A client of the lock service. All of its locks share one session, which the first acquire opens. The client keeps the process
 * alive only while it holds a lock or a call is pending.
 */
export interface LockClient {
  /**
   * Waits for a lock and resolves once it is held. If the session expires during the wait, the client continues in a new one.
   * Callers of one client that want the same name are served in order.
   *
   * Rejects with a `LockClientError`, such as `E_TIMEOUT` after `timeoutMs`, `E_LOCK_HELD` with `tryOnly`, `E_ABORTED` when
   * `signal` fires, or `E_CLOSED` after `close`.
   */
  acquire(name: string, options?: AcquireOptions): Promise<HeldLock>;
  /**
   * Like `acquire`, but for a node lock: the queue of ephemeral znodes that Curator's and kazoo's lock recipes create under a
   * path such as `/locks/a`. A node lock has no lock delay, and its tokens are comparable only with those of other node locks.
   */
  acquireNodeLock(path: string, options?: NodeLockOptions): Promise<HeldLock>;
  /** Becomes a candidate in an election, and resolves once elected. Rejects as `acquire` does. */
  campaign(name: string, options?: CampaignOptions): Promise<Leadership>;
  /**
   * Yields the current leader and then every change, with undefined for "no leader". After a lost connection it resumes with the
   * current leader, so it may skip leaders in between.
   */
  observe(name: string, options?: ObserveOptions): AsyncIterable<Leader | undefined>;
  /**
   * Checks whether a fencing token belongs to a current holder of the lock. The read is linearizable. Rejects with
   * `E_UNAVAILABLE` if no member responds within 10 seconds.
   */
  check(name: string, token: number): Promise<TokenCheck>;
  /** Like `check`, for a node lock. The token of a lock znode is its `czxid`, whichever client created it. */
  checkNodeLock(path: string, token: number): Promise<TokenCheck>;
  /**
   * Ends the session, which releases all locks and cancels all waiting requests. It is idempotent. Once it resolves, the client
   * has no background work left.
   */
  close(): Promise<void>;
  /** Calls `close`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/**
 * Creates a client, which sends nothing before its first call. Throws a `RangeError` with the code `E_OPTIONS` if the options are
 * invalid.
 *
 * @example
 * ```ts
 * const client = lockClient({ endpoints: ['http://127.0.0.1:2281'] });
 * const lock = await client.acquire('nightly-report');
 * try {
 *   console.log(`holding the lock with fencing token ${lock.token}`);
 * } finally {
 *   await lock.release();
 * }
 * await client.close();
 * ```
 */
export function lockClient(options: LockClientOptions): LockClient {
  return new FetchLockClient(resolveOptions(options));
}

class FetchLockClient implements LockClient {
  private readonly options: ResolvedOptions;
  private readonly caller: EndpointCaller;
  private readonly tasks = new TaskSet();
  private readonly sessions: SessionManager;
  private readonly queues = new LocalQueues();
  private closed: Promise<void> | undefined;

  constructor(options: ResolvedOptions) {
    this.options = options;
    this.caller = new EndpointCaller(options.endpoints, options.fetch);
    this.sessions = new SessionManager(options, this.caller, this.tasks);
  }

  acquire(name: string, options: AcquireOptions = {}): Promise<HeldLock> {
    const { mode = 'exclusive', permits, lockDelayMs = 0, metadata = '', tryOnly = false } = options;
    const body = { mode, ...(permits === undefined ? {} : { permits }), wait: !tryOnly, delayMs: lockDelayMs, metadata };
    return this.hold({
      ...waitOf(options),
      kind: 'locks',
      name,
      shared: mode === 'shared',
      queuesLocally: mode !== 'permit',
      tryOnly,
      body,
    });
  }

  acquireNodeLock(path: string, options: NodeLockOptions = {}): Promise<HeldLock> {
    const { mode = 'exclusive', metadata = '', tryOnly = false } = options;
    const body = { mode, wait: !tryOnly, metadata };
    return this.hold({
      ...waitOf(options),
      kind: 'node-locks',
      name: path,
      shared: mode === 'shared',
      queuesLocally: false,
      tryOnly,
      body,
    });
  }

  async campaign(name: string, options: CampaignOptions = {}): Promise<Leadership> {
    const body = { value: options.value ?? '', delayMs: options.lockDelayMs ?? 0 };
    const lock = await this.hold({
      ...waitOf(options),
      kind: 'elections',
      name,
      shared: false,
      queuesLocally: true,
      tryOnly: false,
      body,
    });
    return {
      name,
      token: lock.token,
      signal: lock.signal,
      remainingMs: () => lock.remainingMs(),
      proclaim: (value) => lock.call('proclaim', { value }),
      resign: () => lock.release(),
      [Symbol.asyncDispose]: () => lock[Symbol.asyncDispose](),
    };
  }

  async *observe(name: string, options: ObserveOptions = {}): AsyncGenerator<Leader | undefined> {
    pathOf('elections', name, 'observe');
    const scope = linked([options.signal, this.sessions.signal]);
    try {
      yield* observeLeaders({ caller: this.caller, send: this.options.fetch, name, signal: scope.signal });
    } finally {
      scope.unlink();
    }
  }

  check(name: string, token: number): Promise<TokenCheck> {
    return this.checkAt('locks', name, token);
  }

  checkNodeLock(path: string, token: number): Promise<TokenCheck> {
    return this.checkAt('node-locks', path, token);
  }

  private async checkAt(kind: ResourceKind, name: string, token: number): Promise<TokenCheck> {
    const untilMs = monotonicMs() + responseTimeoutMs;
    const { body } = await this.caller.call({
      method: 'GET',
      path: `${pathOf(kind, name, 'check')}?token=${token}`,
      signal: this.sessions.signal,
      attemptMs: responseTimeoutMs,
      untilMs: () => untilMs,
    });
    return { valid: body['valid'] === true, newest: Number(body['newest']) };
  }

  close(): Promise<void> {
    this.closed ??= this.sessions.close().then(() => this.tasks.settled());
    return this.closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  private hold(wanted: AcquireRequest): Promise<ClientLock> {
    return acquireLock({ caller: this.caller, sessions: this.sessions, queues: this.queues, tasks: this.tasks }, wanted);
  }
}

function waitOf({
  timeoutMs = Infinity,
  signal,
}: Pick<AcquireOptions, 'timeoutMs' | 'signal'>): Pick<AcquireRequest, 'timeoutMs' | 'signal'> {
  return { timeoutMs, signal };
}
