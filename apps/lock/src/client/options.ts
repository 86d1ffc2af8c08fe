import { withoutPasswords } from './api-path.ts';
import { defaultFetch } from './default-fetch.ts';

/** The options of {@link lockClient}. */
export interface LockClientOptions {
  /**
   * The URLs of the members' APIs, such as `http://127.0.0.1:2281`, or that of a load balancer in front of them. The client uses one until it
   * fails, then the next.
   */
  readonly endpoints: readonly string[];
  /**
   * The time for which the session lives without a renewal, in milliseconds: 100 to 3 600 000, default 10 000. A shorter TTL
   * frees the locks of a crashed holder sooner; a longer one survives slow networks and leader elections. The client renews the
   * session every third of this time.
   */
  readonly ttlMs?: number;
  /** A name for the session, which operators see in listings. Default: empty. */
  readonly name?: string;
  /**
   * The user to log in as, with `password`: one of `--sasl-users-file`, or that of `--super-digest`. Sent with every request as HTTP Basic
   * authentication, so use `https` endpoints. Calls reject with `E_UNAUTHENTICATED` if it is refused. Default: no login.
   */
  readonly user?: string;
  readonly password?: string;
  /**
   * Called when the session is in jeopardy, safe again, or expired. An error that it throws is rethrown as an uncaught exception.
   */
  readonly onEvent?: (event: LockClientEvent) => void;
  /**
   * The function that sends HTTP requests. It should speak HTTP/1.1, so that a repeated request takes another connection. Default: the global
   * `fetch`, which in Node sends `https` requests through `https.globalAgent`.
   */
  readonly fetch?: typeof fetch;
}

/** A change in the state of the client's session, and therefore of all its locks. */
export interface LockClientEvent {
  /**
   * - `jeopardy`: no renewal was acknowledged for half of the TTL, so do not start new work under a lock.
   * - `safe`: a renewal was acknowledged after all, and no lock was lost.
   * - `expired`: the session has ended and all its locks are lost. The next acquire opens a new session.
   */
  readonly type: 'jeopardy' | 'safe' | 'expired';
  readonly session: number;
}

/** The options of an acquire. */
export interface AcquireOptions {
  /** The mode. `exclusive` and `shared` can be used for the same name; `permit` takes one permit of a semaphore. Default `exclusive`. */
  readonly mode?: 'exclusive' | 'shared' | 'permit';
  /** The total number of the semaphore's permits, which must be the same for every client; only with `permit`. */
  readonly permits?: number;
  /** The time in milliseconds after which the call rejects with `E_TIMEOUT`. With 0 it takes only a free lock. Default: no limit. */
  readonly timeoutMs?: number;
  /** If true, the call rejects with `E_LOCK_HELD` instead of waiting, or after 10 s without a server with `E_UNAVAILABLE`. Default false. */
  readonly tryOnly?: boolean;
  /**
   * The lock delay in milliseconds: for this long after the holder's session expires, no other client gets the lock. It protects
   * resources that cannot check fencing tokens. At most 60 000, default 0.
   */
  readonly lockDelayMs?: number;
  /** A text that operators and other clients see with the lock. At most 4096 bytes, default empty. */
  readonly metadata?: string;
  /** Aborts the wait, and the call rejects with `E_ABORTED`. It has no effect once the lock is held. */
  readonly signal?: AbortSignal;
}

/** The options of a node lock. */
export interface NodeLockOptions extends Pick<AcquireOptions, 'timeoutMs' | 'tryOnly' | 'metadata' | 'signal'> {
  /** The lock mode. Default `exclusive`. */
  readonly mode?: 'exclusive' | 'shared';
}

/** The options of a candidate. */
export interface CampaignOptions extends Pick<AcquireOptions, 'timeoutMs' | 'lockDelayMs' | 'signal'> {
  /** The text that observers receive once this candidate leads, for example its address. Default: empty. */
  readonly value?: string;
}

/** The options of an observer. */
export interface ObserveOptions {
  /** Ends the iteration. */
  readonly signal?: AbortSignal;
}

/** The options with all defaults filled in. */
export interface ResolvedOptions {
  readonly endpoints: readonly string[];
  readonly ttlMs: number;
  readonly name: string;
  readonly onEvent: (event: LockClientEvent) => void;
  readonly fetch: typeof fetch;
}

/** Checks the options; throws a `RangeError` (`E_OPTIONS`) that lists every problem. */
export function resolveOptions(options: LockClientOptions): ResolvedOptions {
  const problems = problemsOf(options);
  if (problems.length > 0) {
    const code = 'E_OPTIONS';
    throw Object.assign(new RangeError(`${code}: invalid lockClient options: ${withoutPasswords(problems.join('; '))}.`), {
      code,
    });
  }
  const ttlMs = options.ttlMs ?? 10_000;
  const name = options.name ?? '';
  const endpoints = options.endpoints.map((url) => url.replace(/\/+$/u, ''));
  const own = options.fetch === globalThis.fetch ? undefined : options.fetch;
  const send = withLogin(own ?? defaultFetch, options);
  const onEvent = (event: LockClientEvent): void => {
    try {
      options.onEvent?.(event);
    } catch (error) {
      queueMicrotask(() => {
        throw error;
      });
    }
  };
  return { endpoints, ttlMs, name, onEvent, fetch: send };
}

function withLogin(send: typeof fetch, { user, password }: LockClientOptions): typeof fetch {
  if (user === undefined || user === null) return send;
  const authorization = `Basic ${new TextEncoder().encode(`${user}:${password ?? ''}`).toBase64()}`;
  return (input, init) => send(input, { ...init, headers: { ...Object.fromEntries(new Headers(init?.headers)), authorization } });
}

// This repeats the option checks of @quorate/interface, because the client has no imports outside its folder, so that browsers
// can load its files directly.
function problemsOf(given: LockClientOptions): readonly string[] {
  const isUrl = (url: unknown): boolean => typeof url === 'string' && /^https?:\/\/[^/]+/u.test(url);
  const isTtl = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= 100 && Number(value) <= 3_600_000;
  const rules: Readonly<Record<string, readonly [accepts: (value: unknown) => boolean, allowed: string]>> = {
    endpoints: [
      (urls) => Array.isArray(urls) && urls.length > 0 && urls.every(isUrl),
      'a list of one or more http://HOST:PORT URLs',
    ],
    ttlMs: [isTtl, 'an integer from 100 to 3600000'],
    name: [(value) => typeof value === 'string', 'a string'],
    user: [(value) => typeof value === 'string' && /^[^:]+$/u.test(value), 'a name without a colon'],
    password: [(value) => typeof value === 'string' && typeof given.user === 'string', 'a string and requires the "user" option'],
    onEvent: [(value) => typeof value === 'function', 'a function'],
    fetch: [(value) => typeof value === 'function', 'a function'],
  };
  const options = { ...given, endpoints: given?.endpoints ?? [] };
  return Object.entries(options).flatMap(([name, value]: [string, unknown]) => {
    if (value === undefined || value === null) return [];
    const [accepts, allowed] = (Object.hasOwn(rules, name) && rules[name]) || [];
    if (accepts === undefined) return [`unknown option "${name}" (known options: ${Object.keys(rules).join(', ')})`];
    const shown = name === 'password' ? 'invalid' : typeof value === 'function' ? 'a function' : JSON.stringify(value);
    return accepts(value) ? [] : [`${name} is ${shown} (it must be ${allowed})`];
  });
}
