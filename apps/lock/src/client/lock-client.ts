import { acquireLock, confirmGrant, type AcquireDependencies, type AcquireRequest } from './acquisition.ts';
import { responseTimeoutMs, pathOf, type ResourceKind } from './api-path.ts';
import { type Call, checkOptions, nameOf } from './arguments.ts';
import { observeLeaders, type Leader } from './election-stream.ts';
import { EndpointCaller } from './endpoint-caller.ts';
import type { ClientLock, HeldLock } from './held-lock.ts';
import { LocalQueues } from './local-queues.ts';
import { numberedProclaim } from './numbered-proclaim.ts';
import {
  resolveOptions,
  type AcquireOptions,
  type CampaignOptions,
  type LockClientOptions,
  type NodeLockOptions,
  type ObserveOptions,
  type ResolvedOptions,
} from './options.ts';
import { PacedTimeouts } from './paced-timeouts.ts';
import { linked, monotonicMs } from './timers.ts';
import { SessionManager } from './session-manager.ts';
import { TaskSet } from './task-set.ts';
import { type LockGrant, runWithLocks } from './with-lock.ts';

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
   * Cancels all waiting calls, fires the signals of all locks and tasks, and ends the session, which releases the locks. It is idempotent.
   *
   * While tasks of `withLock` run, it resolves without waiting for them, and the session is renewed until the last has ended. Otherwise the
   * client has no background work left once it resolves.
   */
  close(): Promise<void>;
  /** Calls `close`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** The client that {@link lockClient} returns. */
export interface LockServiceClient extends LockClient {
  /**
   * Acquires one lock or several, runs `task`, and releases them in every case. Several names are taken in an order that cannot deadlock,
   * within one `timeoutMs`. Resolves with the task's result. Rejects as `acquire` does, with what the task threw, or with `E_LOCK_LOST` if a
   * lock was lost meanwhile.
   */
  withLock<T>(
    name: string | readonly string[],
    options: AcquireOptions,
    task: (grant: LockGrant) => T | PromiseLike<T>,
  ): Promise<T>;
}

/**
 * Creates a client, which sends nothing before its first call. Throws a `RangeError` with the code `E_OPTIONS` if the options are
 * invalid.
 *
 * @example
 * ```ts
 * const client = lockClient({ endpoints: ['http://127.0.0.1:2281'] });
 * await client.withLock('nightly-report', {}, ({ token }) => console.log(`holding the lock with fencing token ${token}`));
 * await client.close();
 * ```
 */
export function lockClient(options: LockClientOptions): LockServiceClient {
  return new FetchLockClient(resolveOptions(options));
}

class FetchLockClient implements LockServiceClient {
  private readonly options: ResolvedOptions;
  private readonly caller: EndpointCaller;
  private readonly tasks = new TaskSet();
  private readonly sessions: SessionManager;
  private readonly queues = new LocalQueues();
  private readonly timeouts = new PacedTimeouts();
  private runningTasks = 0;
  private closed: Promise<void> | undefined;

  constructor(options: ResolvedOptions) {
    this.options = options;
    this.caller = new EndpointCaller(options.endpoints, options.fetch);
    this.sessions = new SessionManager(options, this.caller, this.tasks);
  }

  async acquire(given: string, options: AcquireOptions = {}): Promise<HeldLock> {
    const wish = wishOf('acquire', given, options);
    const { mode = 'exclusive', permits, lockDelayMs = 0, metadata = '', tryOnly = false } = options;
    const body = { mode, ...(permits === undefined ? {} : { permits }), delayMs: lockDelayMs, metadata };
    const how = { kind: 'locks', joinsReaders: mode === 'shared', isSeparate: mode === 'permit', tryOnly, body } as const;
    return this.hold({ ...wish, ...how });
  }

  withLock<T>(
    name: string | readonly string[],
    options: AcquireOptions,
    task: (grant: LockGrant) => T | PromiseLike<T>,
  ): Promise<T> {
    const confirm = (lock: HeldLock, { timeoutMs, signal, tryOnly = false }: AcquireOptions): Promise<boolean> =>
      confirmGrant(this.parts, { name: lock.name, timeoutMs, signal, tryOnly }, lock.token);
    const calls = { acquire: this.acquire.bind(this), keepSession: this.keepSession.bind(this), closing: this.sessions.signal };
    return runWithLocks({ ...calls, confirm }, name, options, task);
  }

  private async keepSession<T>(run: () => Promise<T>): Promise<T> {
    this.runningTasks += 1;
    try {
      return await run();
    } finally {
      this.runningTasks -= 1;
      if (this.sessions.signal.aborted) await this.close();
    }
  }

  async acquireNodeLock(path: string, options: NodeLockOptions = {}): Promise<HeldLock> {
    const wish = wishOf('acquireNodeLock', path, options);
    const { mode = 'exclusive', metadata = '', tryOnly = false } = options;
    const how = { kind: 'node-locks', joinsReaders: false, isSeparate: true, tryOnly, body: { mode, metadata } } as const;
    return this.hold({ ...wish, ...how });
  }

  async campaign(given: string, options: CampaignOptions = {}): Promise<Leadership> {
    const wish = wishOf('campaign', given, options);
    const body = { value: options.value ?? '', delayMs: options.lockDelayMs ?? 0 };
    const how = { kind: 'elections', joinsReaders: false, isSeparate: false, tryOnly: false, body } as const;
    const lock = (await this.hold({ ...wish, ...how })) as ClientLock;
    return {
      name: lock.name,
      token: lock.token,
      signal: lock.signal,
      remainingMs: () => lock.remainingMs(),
      proclaim: numberedProclaim((fields) => lock.call('proclaim', fields)),
      resign: () => lock.release(),
      [Symbol.asyncDispose]: () => lock[Symbol.asyncDispose](),
    };
  }

  async *observe(given: string, options: ObserveOptions = {}): AsyncGenerator<Leader | undefined> {
    const { name } = wishOf('observe', given, options);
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

  private async checkAt(kind: ResourceKind, given: string, token: number): Promise<TokenCheck> {
    const name = nameOf('check', given);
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
    this.sessions.stop();
    // A task may be the caller, so waiting for the tasks could take for ever. The last one calls `close` again.
    if (this.runningTasks > 0) return Promise.resolve();
    this.closed ??= this.sessions
      .close()
      .then(() => this.tasks.settled())
      .then(() => this.caller.close());
    return this.closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  private hold(wanted: AcquireRequest): Promise<HeldLock> {
    return acquireLock(this.parts, wanted);
  }

  private get parts(): AcquireDependencies {
    return { caller: this.caller, sessions: this.sessions, queues: this.queues, tasks: this.tasks, timeouts: this.timeouts };
  }
}

function wishOf(
  call: Call,
  given: unknown,
  options: Pick<AcquireOptions, 'timeoutMs' | 'signal'>,
): Pick<AcquireRequest, 'name' | 'timeoutMs' | 'signal'> {
  const name = nameOf(call, given);
  checkOptions(call, options);
  return { name, timeoutMs: options.timeoutMs, signal: options.signal };
}
