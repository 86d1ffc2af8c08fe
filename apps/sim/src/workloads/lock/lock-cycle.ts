import { lockCommands, refusalOf } from '@quorate/lock/state-machine';
import { lockQueries } from '@quorate/lock/internal';
import type { AcquireMode } from '@quorate/lock/state-machine';
import type { LockInput } from '@quorate/linearizability';
import { isOver } from './actor-calls.ts';
import type { ActorCalls, CallResult } from './actor-calls.ts';
import { clientOf } from './actor-setup.ts';
import type { ActorSetup, LockUnderTest } from './actor-setup.ts';

/** One of the requests that make up a re-entrant grant. */
interface Share {
  readonly request: number;
  readonly mode: AcquireMode;
  /** The token of the grant when the client received it. */
  readonly token: number;
  readonly delayMs: number;
  attempts: number;
}

/** What a lock cycle needs from its actor. */
export interface LockCycleSetup {
  readonly actor: ActorSetup;
  readonly calls: ActorCalls;
  readonly session: number;
  readonly lock: LockUnderTest;
  readonly nextRequest: () => number;
  /** True while the actor still uses this session. */
  readonly isAlive: () => boolean;
  /**
   * Called at the end. `lost` is true if the session has ended or may still hold the lock. Otherwise the lock was released or
   * never acquired.
   */
  readonly done: (lost: boolean) => void;
  readonly onToken: (token: number) => void;
}

/**
 * One use of a lock, from the first acquire to the last release. In between, it randomly accesses the resource, proclaims,
 * re-enters the lock, and repeats requests.
 */
export class LockCycle {
  private readonly setup: LockCycleSetup;
  private readonly client: string;
  private shares: Share[] = [];
  /**
   * The latest token of the grant. After an upgrade from shared to exclusive, it also applies to the grant's earlier requests.
   */
  private token = 0;

  constructor(setup: LockCycleSetup) {
    this.setup = setup;
    this.client = clientOf(setup.session);
  }

  begin(): void {
    const { actor, calls, lock, session } = this.setup;
    const { random } = actor;
    if (lock.use !== 'delayed') actor.records.expiryRecorders.get(session)?.begin(lock.name);
    const wait = random() < 0.6;
    const share = this.newShare(this.firstMode());
    const input = this.inputOf(share);
    const process = calls.record(lock, input);
    calls.ask(this.about(share), this.acquiring(share, wait), ({ reply, uncertain }) => {
      if (reply?.kind === 'granted') return this.granted(process, { ...share, token: reply.token });
      // Some clients wait for a short time only, others longer.
      const untilMs = actor.records.nowMs() + (random() < 0.3 ? 20 + random() * 300 : 300 + random() * 3000);
      if (reply?.kind === 'queued') return this.wait(process, share, untilMs);
      // Cancel the request, because a delayed duplicate could otherwise still acquire the lock.
      if (reply !== undefined && uncertain && !isOver(reply)) return this.cancel(process, share);
      if (reply?.kind === 'refused' && refusalOf(reply.code) === 'E_LOCK_HELD')
        calls.returned(process, { op: 'acquire', granted: false });
      else calls.ended(process, input, uncertain);
      this.setup.done(uncertain || isOver(reply));
    });
  }

  private firstMode(): AcquireMode {
    const { use } = this.setup.lock;
    if (use === 'semaphore') return 'permit';
    if (use === 'election') return 'campaign';
    return use === 'lock' && this.setup.actor.random() < 0.4 ? 'shared' : 'exclusive';
  }

  private newShare(mode: AcquireMode): Share {
    const { actor, lock, nextRequest } = this.setup;
    const delayMs = lock.use === 'delayed' ? Math.round(100 + actor.random() * 900) : 0;
    return { request: nextRequest(), mode, token: 0, delayMs, attempts: 0 };
  }

  private about({ request }: Pick<Share, 'request'>): { readonly session: number; readonly request: number } {
    return { session: this.setup.session, request };
  }

  private inputOf({ request, mode }: Share): LockInput {
    const { lock } = this.setup;
    const permits = lock.permits > 0 ? { permits: lock.permits } : {};
    return { op: 'acquire', lock: lock.name, client: this.client, mode, request, ...permits };
  }

  /**
   * Returns an encoder that gives each attempt of a request different metadata. The service ignores metadata when it
   * deduplicates, but the checker can tell the attempts apart.
   */
  private acquiring(share: Share, wait: boolean): () => Uint8Array {
    const { session, lock } = this.setup;
    const { request, mode, delayMs } = share;
    return () => {
      share.attempts += 1;
      const metadata = new TextEncoder().encode(`${this.client} attempt ${share.attempts}`);
      return lockCommands.acquire({ session, lock: lock.name, request, mode, wait, permits: lock.permits, delayMs, metadata });
    };
  }

  /** Polls until the request is granted, and cancels it at `untilMs`. */
  private wait(process: number | undefined, share: Share, untilMs: number): void {
    const { actor, calls, lock, session, isAlive } = this.setup;
    const { records } = actor;
    calls.later(20 + actor.random() * 60, () => {
      if (records.nowMs() >= untilMs || !isAlive()) return this.cancel(process, share);
      calls.query(lockQueries.lock(lock.name), (reply) => {
        const holder = reply?.kind === 'lock' ? reply.holders.find((one) => one.session === session) : undefined;
        if (holder === undefined) return this.wait(process, share, untilMs);
        records.replies.push({ ...this.about(share), answer: { reply: 'seen', token: holder.token } });
        this.granted(process, { ...share, token: holder.token });
      });
    });
  }

  private cancel(process: number | undefined, share: Share): void {
    const { actor, calls, lock, session, done } = this.setup;
    const { request } = share;
    calls.ask(
      this.about(share),
      () => lockCommands.cancel(session, lock.name, request),
      ({ reply }) => {
        if (reply?.kind === 'granted') return this.granted(process, { ...share, token: reply.token });
        const isCancelled = reply?.kind === 'done';
        // The request may have been granted in between, and an administrator may have taken the lock away.
        if (isCancelled && !actor.wasGranted(session, request)) calls.failed(process);
        else calls.lost(process, this.inputOf(share));
        done(!isCancelled);
      },
    );
  }

  private granted(process: number | undefined, share: Share): void {
    const { calls, actor, onToken } = this.setup;
    calls.returned(process, { op: 'acquire', granted: true, token: share.token });
    onToken(share.token);
    this.shares.push(share);
    this.token = share.token;
    this.use(1 + Math.floor(actor.random() * 4));
  }

  private use(steps: number): void {
    const { actor, calls, isAlive } = this.setup;
    const { random } = actor;
    if (steps === 0) return this.release();
    const draw = random();
    const next = (): void => this.use(steps - 1);
    if (draw < 0.1 && isAlive()) return this.enterAgain(next);
    if (draw < 0.14 && isAlive()) return this.askAgain(next);
    if (draw < 0.4 && isAlive() && this.setup.lock.use === 'election') this.proclaim();
    this.access();
    calls.later(random() * (random() < 0.1 ? 800 : 40), next);
  }

  /**
   * Accesses the resource. The client may be wrong in believing that it still holds the lock, which is the case that fencing
   * tokens protect against.
   */
  private access(): void {
    const { actor, lock, session } = this.setup;
    const { random, resource, deliver, holds } = actor;
    const shared = !this.shares.some(({ mode }) => mode === 'exclusive' || mode === 'campaign');
    const token = this.tokenOf(this.shares[Math.floor(random() * this.shares.length)]);
    const slow = random() < 0.1 ? 3000 : 100;
    deliver(random() * slow, () => {
      const held = holds(lock.name, { session, token, shared });
      resource(lock).access({ client: this.client, token, shared, held });
    });
  }

  /** Publishes a numbered value without waiting for the reply. Members whose states differ afterwards fail the run. */
  private proclaim(): void {
    const { actor, calls, lock, session } = this.setup;
    // A random number stands for a copy that arrives after later proclamations.
    const sequence = 1 + Math.floor(actor.random() * 4);
    const value = new TextEncoder().encode(`${this.client} proclamation ${sequence}`);
    calls.submit(lockCommands.proclaim({ session, lock: lock.name, token: this.token, value, sequence }), () => undefined);
  }

  /** Each permit has its own token; requests that share a grant use its newest token. */
  private tokenOf(share: Share | undefined): number {
    if (share !== undefined && share.mode === 'permit') return share.token;
    return this.token;
  }

  /** Makes another request in the same session: for a second permit, or to re-enter the lock in shared or exclusive mode. */
  private enterAgain(next: () => void): void {
    const { actor, calls, lock, done, onToken } = this.setup;
    const [{ mode: first } = { mode: 'exclusive' as const }] = this.shares;
    const isLock = lock.use === 'lock' || lock.use === 'delayed';
    const share = this.newShare(isLock ? (actor.random() < 0.6 ? first : first === 'shared' ? 'exclusive' : 'shared') : first);
    const input = this.inputOf(share);
    const process = calls.record(lock, input);
    // Re-entering never has to wait, unless the lock has been lost.
    calls.ask(this.about(share), this.acquiring(share, false), ({ reply, uncertain }) => {
      if (reply?.kind === 'granted') {
        calls.returned(process, { op: 'acquire', granted: true, token: reply.token });
        onToken(reply.token);
        // A count of 1 means that this is a new grant, so the earlier one was lost.
        if (lock.use !== 'semaphore' && reply.count === 1) this.shares = [];
        this.shares.push({ ...share, token: reply.token });
        this.token = reply.token;
        return next();
      }
      const code = reply?.kind === 'refused' ? refusalOf(reply.code) : undefined;
      const isRefused = code === 'E_LOCK_HELD' || code === 'E_UPGRADE';
      if (isRefused && !uncertain) calls.returned(process, { op: 'acquire', granted: false });
      else calls.ended(process, input, uncertain);
      if (uncertain || isOver(reply)) done(true);
      else next();
    });
  }

  /** Repeats a request as if the answer had been lost. The replay checks that the answer is the same. */
  private askAgain(next: () => void): void {
    const { calls, done } = this.setup;
    const share = this.shares.at(-1);
    if (share === undefined) return next();
    calls.ask(this.about(share), this.acquiring(share, true), ({ reply }) => {
      if (isOver(reply)) done(true);
      else next();
    });
  }

  private release(): void {
    const { actor, lock } = this.setup;
    const { random } = actor;
    const share = this.shares.at(-1);
    if (share === undefined) return this.setup.done(false);
    if (random() < 0.05) return this.close();
    const single = lock.use === 'semaphore' || (this.shares.length > 1 && random() < 0.7);
    this.leave(share, single);
  }

  /** Releases one request of a grant, or all of them. */
  private leave(share: Share, single: boolean): void {
    const { actor, calls, lock, session, done } = this.setup;
    const token = this.tokenOf(share);
    const request = single ? share.request : 0;
    const input: LockInput = {
      op: 'release',
      lock: lock.name,
      client: this.client,
      token,
      ...(single ? { request } : {}),
    };
    const process = calls.record(lock, input);
    const command = (): Uint8Array => lockCommands.release({ session, lock: lock.name, token, request });
    calls.ask({ session, request }, command, ({ reply, uncertain }) => {
      this.left(process, input, { reply, uncertain });
      if (isOver(reply) || (reply === undefined && uncertain)) return done(true);
      if (reply === undefined) return calls.later(50, () => this.leave(share, single));
      this.shares = single ? this.shares.filter((one) => one !== share) : [];
      // The client still holds the lock as long as another of its requests shares the grant.
      if (this.shares.length > 0 && actor.random() < 0.5) this.access();
      calls.later(actor.random() * 20, () => this.release());
    });
  }

  private left(process: number | undefined, input: LockInput, { reply, uncertain }: CallResult): void {
    const { calls } = this.setup;
    // After a retry, a rejection proves nothing: an earlier attempt may have released the lock before the session ended.
    if (reply?.kind === 'released')
      calls.returned(process, { op: 'release', released: true, ...(uncertain ? {} : { remaining: reply.remaining }) });
    else if (reply !== undefined && !uncertain) calls.returned(process, { op: 'release', released: false });
    else calls.ended(process, input, uncertain);
  }

  /**
   * Closes the session. The release is recorded with an unknown outcome, because the reply does not say whether an administrator
   * had already taken the lock away.
   */
  private close(): void {
    const { calls, lock, session, done } = this.setup;
    const input: LockInput = { op: 'release', lock: lock.name, client: this.client };
    const process = calls.record(lock, input);
    calls.submit(lockCommands.closeSession(session), (reply, error) => {
      calls.ended(process, input, reply?.kind === 'done' || error?.outcome === 'unknown');
      done(true);
    });
  }
}
