import { HttpCaller } from './http-caller.ts';
import type { HttpAnswer } from './http-caller.ts';
import type { HandOverSample, Target } from './target.ts';

/** Options of the lock handover workload. */
export interface HandOverOptions {
  /** The leader's HTTP URL. */
  readonly endpoint: string;
  /** The number of clients that wait for the lock. One additional client holds it. */
  readonly waiters: number;
  /** The timeout for one handover, including its reference commit. */
  readonly timeoutMs: number;
  /** The round trip to the leader from each site. The clients are spread over the sites. Default: no distance. */
  readonly roundTripsMs?: readonly number[] | undefined;
}

interface LockUser {
  readonly caller: HttpCaller;
  readonly session: number;
  readonly position: number;
}

interface Holder {
  readonly user: LockUser;
  readonly token: number;
}

/** The maximum session TTL, one hour, so that no renewal is needed during a measurement. */
const sessionTtlMs = 3_600_000;
/** The maximum duration of a long poll, so that none expires while the lock circulates. */
const waitMs = 60_000;
const pollMs = 20;
/** The delay before an operation fails after an error. It keeps the closed loop from spinning. */
const pauseMs = 100;
/** The HTTP status of a long poll that ended without a grant. */
const stillWaiting = 202;
const lock = 'contended';

/**
 * Creates a target that passes one lock among many clients, each of which long-polls on its own connection. In one operation the
 * holder first acquires and releases a private lock, which gives the time of an uncontended commit. It then releases the
 * contended lock, and later queues for it again. Rejects if the queue cannot be set up.
 */
export async function handOverTarget({ endpoint, waiters, timeoutMs, roundTripsMs = [0] }: HandOverOptions): Promise<Target> {
  const callers = Array.from({ length: waiters + 1 }, (_, i) => new HttpCaller(endpoint, roundTripsMs[i % roundTripsMs.length]));
  const users = await Promise.all(
    callers.map(async (caller, position): Promise<LockUser> => {
      const { session } = expectOk(await caller.call('POST', '/v1/sessions', { ttlMs: sessionTtlMs }));
      return { caller, position, session: Number(session) };
    }),
  );
  const round = new HandOvers(users, timeoutMs);
  await round.begin();
  return { send: (_operation, done) => void answer(round, done) };
}

async function answer(round: HandOvers, done: Parameters<Target['send']>[1]): Promise<void> {
  let sample: HandOverSample | undefined;
  try {
    sample = await round.next();
  } catch {
    // After an error the lock's state is unknown, so this operation and all later ones report an unknown outcome.
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
  done(sample === undefined ? 'unknown' : 'succeeded', sample);
}

class HandOvers {
  readonly #users: readonly LockUser[];
  readonly #timeoutMs: number;
  #holder: Holder | undefined;
  #last: LockUser | undefined;
  #requests = 0;
  #wakeUps = 0;
  #failure: Error | undefined;
  #granted: ((holder: Holder) => void) | undefined;
  #failed: ((error: Error) => void) | undefined;

  constructor(users: readonly LockUser[], timeoutMs: number) {
    this.#users = users;
    this.#timeoutMs = timeoutMs;
  }

  /** Grants the lock to the first client, and waits until all others are queued. */
  async begin(): Promise<void> {
    const [first, ...others] = this.#users;
    if (first === undefined) throw new RangeError('a lock handover needs at least one client');
    this.#holder = { user: first, token: Number(expectOk(await this.#acquire(first, lock))['token']) };
    for (const user of others) void this.#queue(user);
    const deadline = performance.now() + this.#timeoutMs;
    for (;;) {
      const { waiting } = expectOk(await first.caller.call('GET', `/v1/locks/${lock}?limit=1`));
      if (waiting === others.length) return;
      if (this.#failure !== undefined) throw this.#failure;
      if (performance.now() > deadline)
        throw new Error(`only ${Number(waiting)} of ${others.length} clients were queued for the lock before the timeout`);
      await new Promise((resolve) => setTimeout(resolve, pollMs));
    }
  }

  /** Performs one handover. After the first error, every call rejects immediately. */
  async next(): Promise<HandOverSample> {
    const timer = setTimeout(() => this.#fail(new Error('a lock handover timed out')), this.#timeoutMs);
    try {
      return await this.#step();
    } catch (error) {
      this.#fail(error instanceof Error ? error : new Error(String(error)));
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  async #step(): Promise<HandOverSample> {
    if (this.#failure !== undefined || this.#holder === undefined) throw this.#failure ?? new Error('no client holds the lock');
    const { user, token } = this.#holder;
    // Queue the previous holder again. Its commit is batched with the acquire below, which is not timed.
    if (this.#last !== undefined) void this.#queue(this.#last);
    const own = `own-${user.position}`;
    const { token: ownToken } = expectOk(await this.#acquire(user, own));
    const commitMs = await timed(() => release(user, own, Number(ownToken)));
    const next = new Promise<Holder>((resolve, reject) => {
      this.#granted = resolve;
      this.#failed = reject;
    });
    if (this.#failure !== undefined) throw this.#failure;
    const sentMs = performance.now();
    const released = release(user, lock, token);
    const [{ holder, atMs }] = await Promise.all([next.then((holder) => ({ holder, atMs: performance.now() })), released]);
    this.#last = user;
    this.#holder = holder;
    const wakeUps = this.#wakeUps;
    this.#wakeUps = 0;
    return { handOverMs: atMs - sentMs, commitMs, wakeUps };
  }

  #acquire({ caller, session }: LockUser, name: string, request = ++this.#requests): Promise<HttpAnswer> {
    return caller.call('POST', `/v1/locks/${name}/acquire`, { session, request, waitMs });
  }

  /** Long-polls until the lock is granted. Every response counts as a wake-up, even one without a grant. */
  async #queue(user: LockUser): Promise<void> {
    const request = ++this.#requests;
    try {
      let answer = await this.#acquire(user, lock, request);
      for (this.#wakeUps += 1; answer.status === stillWaiting; this.#wakeUps += 1)
        answer = await this.#acquire(user, lock, request);
      this.#granted?.({ user, token: Number(expectOk(answer)['token']) });
    } catch (error) {
      this.#fail(error instanceof Error ? error : new Error(String(error)));
    }
  }

  #fail(error: Error): void {
    this.#failure ??= error;
    this.#failed?.(error);
  }
}

async function release({ caller, session }: LockUser, name: string, token: number): Promise<void> {
  expectOk(await caller.call('POST', `/v1/locks/${name}/release`, { session, token }));
}

async function timed(run: () => Promise<void>): Promise<number> {
  const beganMs = performance.now();
  await run();
  return performance.now() - beganMs;
}

function expectOk({ status, body }: HttpAnswer): HttpAnswer['body'] {
  if (status !== 200 && status !== 201) throw new Error(`the member responded with status ${status}: ${JSON.stringify(body)}`);
  return body;
}
