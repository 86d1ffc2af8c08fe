import { checkOptions, nameOf } from './arguments.ts';
import type { HeldLock } from './held-lock.ts';
import { LockClientError } from './lock-client-error.ts';
import type { AcquireOptions } from './options.ts';
import { linked, monotonicMs } from './timers.ts';

/** What `withLock` gives its task. */
export interface LockGrant {
  /** The fencing token. With several names it is the highest of `tokens`, which fences each of their resources. */
  readonly token: number;
  /** The token of each name, for `check`. */
  readonly tokens: Readonly<Record<string, number>>;
  /** Fires when a lock is lost, at the client's `close`, and after the task. */
  readonly signal: AbortSignal;
}

/** The calls of the client that `withLock` is made of. */
interface LockCalls {
  acquire(name: string, options: AcquireOptions): Promise<HeldLock>;
  /** Asks the service whether a lock is still held. */
  confirm(lock: HeldLock, options: AcquireOptions): Promise<boolean>;
  /** Fires at the client's `close`. */
  readonly closing: AbortSignal;
  /** Keeps `close` from ending the session until `run` has settled. */
  keepSession<T>(run: () => Promise<T>): Promise<T>;
}

/** Implements `withLock`. */
export async function runWithLocks<T>(
  calls: LockCalls,
  given: unknown,
  options: AcquireOptions,
  task: (grant: LockGrant) => T | PromiseLike<T>,
): Promise<T> {
  const listed: readonly unknown[] = Array.isArray(given) ? given : [given];
  // All callers take their names in one order, so none can wait for a name while it holds a later one.
  const names = [...new Set(Array.from(listed, (name) => nameOf('withLock', name)))].toSorted();
  if (names.length === 0) throw new LockClientError('E_NAME', 'withLock got no name. Pass at least one.', 'not-applied');
  if (typeof task !== 'function') {
    const text = 'withLock got other arguments than (name, options, task). Pass {} for no options.';
    throw new LockClientError('E_OPTIONS', text, 'not-applied');
  }
  checkOptions('withLock', options);

  const locks = await acquireAll(calls, names, options);
  // A `close` since the last grant has seen no task, and may be ending the session.
  calls.closing.throwIfAborted();
  return calls.keepSession(() => runTask(locks, task));
}

async function runTask<T>(locks: readonly HeldLock[], task: (grant: LockGrant) => T | PromiseLike<T>): Promise<T> {
  const scope = linked(locks.map(({ signal }) => signal));
  const tokens = Object.fromEntries(locks.map(({ name, token }) => [name, token]));
  const run = async (): Promise<T> => task({ token: Math.max(...Object.values(tokens)), tokens, signal: scope.signal });
  const [result] = await Promise.allSettled([run()]);
  const lost = await releaseAll(locks).finally(() => scope.unlink());
  if (lost === undefined && result.status === 'fulfilled') return result.value;
  const cause: unknown = result.status === 'rejected' ? result.reason : lost?.signal.reason;
  if (lost === undefined) throw cause;
  const text = `the lock ${JSON.stringify(lost.name)} was lost before its release, so another holder may have run beside the task. Check the task's effects.`;
  throw new LockClientError('E_LOCK_LOST', text, 'unknown', { cause });
}

/**
 * Begins anew if a lock is lost while a later one is awaited, because taking it again would break the order. Only the service knows of a
 * forced release, so it confirms the earlier locks after the last grant. Every later holder then has a higher token than all of these.
 */
async function acquireAll(calls: LockCalls, names: readonly string[], options: AcquireOptions): Promise<readonly HeldLock[]> {
  const untilMs = monotonicMs() + (options.timeoutMs ?? Infinity);
  for (;;) {
    const locks: HeldLock[] = [];
    const isIntact = (): boolean => locks.every((lock) => lock.remainingMs() > 0);
    const whileIntact = <T>(call: (own: AcquireOptions) => Promise<T>): Promise<T> => {
      const scope = linked([options.signal, ...locks.map(({ signal }) => signal)]);
      const limit = untilMs === Infinity ? {} : { timeoutMs: Math.max(0, untilMs - monotonicMs()) };
      return call({ ...options, ...limit, signal: scope.signal }).finally(() => scope.unlink());
    };
    try {
      for (const name of names) locks.push(await whileIntact((own) => calls.acquire(name, own)));
      const confirmAll = (own: AcquireOptions): Promise<boolean[]> =>
        Promise.all(locks.slice(0, -1).map((lock) => calls.confirm(lock, own)));
      if ((locks.length === 1 || (await whileIntact(confirmAll)).every(Boolean)) && isIntact()) return locks;
    } catch (error) {
      if (isIntact() || options.signal?.aborted === true) {
        await releaseAll(locks);
        throw error;
      }
    }
    await releaseAll(locks);
  }
}

/** Returns a lock that was lost, if there is one. */
async function releaseAll(locks: readonly HeldLock[]): Promise<HeldLock | undefined> {
  const released = await Promise.all(locks.map((lock) => lock.release()));
  return locks.find((_, i) => released[i] === false);
}
