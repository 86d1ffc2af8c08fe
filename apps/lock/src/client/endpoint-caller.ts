// How the client finds a member that answers.
//
// Every call may be repeated, because the service recognizes its copies. A failed request is sent again after a pause. A silent one stays
// open, and a copy goes to the next endpoint. When all have been asked, it goes to the same one again, since an endpoint may be a load
// balancer, where a new request can reach another member.
//
// Copies must not double the load of a service that is merely slow. So a silent call is copied only if a request that was sent after it has
// been answered, or if it is the one probe that looks for another member on behalf of all.
//
// A long poll is silent by design, so only its end shows that its member serves. Polls therefore begin short, and grow with the wait.

import { withoutPasswords } from './api-path.ts';
import { LockClientError } from './lock-client-error.ts';
import { RequestSlots, type SlotWish } from './request-slots.ts';
import { type CallResponse, errorOf, isForeignError, isRetryable, objectOf, withUnknownOutcome } from './responses.ts';
import { afterSilence, linked, monotonicMs, onAbort, setBackgroundTimeout, sleep, unlessAborted } from './timers.ts';

/** One HTTP request. */
interface RequestPlan {
  readonly method: 'GET' | 'POST' | 'DELETE';
  readonly path: string;
  readonly body?: object;
  /** Aborts the call, which then rejects with the signal's reason. */
  readonly signal: AbortSignal;
  /** The timeout of one attempt. */
  readonly attemptMs: number;
}

/** The description of one HTTP call, which may take several attempts. */
export interface CallPlan extends RequestPlan, SlotWish {
  /** Returns the deadline after which no new attempt starts. It is a function because session renewals extend the deadline. */
  readonly untilMs: () => number;
  /** True for the calls that keep the session. They wait for no others, and the process may end between two attempts. Default false. */
  readonly background?: boolean;
  /** Returns false for a response that must not end the call. Default: all end it, except those that ask for a retry. */
  readonly isFinal?: (response: CallResponse) => boolean;
  /** Called whenever a request leaves this process. */
  readonly onSend?: () => void;
}

interface Attempt {
  readonly endpoint: string;
  readonly sentMs: number;
  readonly ended: Promise<readonly [Attempt, CallResponse | undefined]>;
}

interface Round {
  readonly answer: CallResponse | undefined;
  /** True if another attempt than the answered one may have taken effect. */
  readonly isInDoubt: boolean;
}

const maxBackoffMs = 500;
const initialBackoffMs = 10;
/** After this time without an answer, or twice as long as answers take, the next endpoint is asked too. */
const minSilenceMs = 1000;
/** One answer raises the expected duration by at most this. Otherwise the answers that have waited for an election would make the client slow. */
const answerStepMs = 100;
/** Once a balancer has sent a request to a silent member, it will do so again. For `waryMs`, this shorter silence is enough for a copy. */
const [warySilenceMs, waryMs] = [250, 30_000];
/** Long polls last longer if there are many, because each repetition costs CPU. They stay below the idle timeouts of usual proxies. */
const [minPollMs, usualPollMs, maxPollMs, pollSpacingMs] = [500, 10_000, 25_000, 25];
/** A proxy answers 404 while it has no route. It refuses the path itself if it has never passed a call, or passes others after this time. */
const missingRouteMs = 2000;
/** The default reason of an abort costs a stack trace for each request. */
const abandoned = new Error('the request was abandoned');

/**
 * Sends HTTP calls with retries and failover between endpoints. All calls share the current endpoint. When one call finds that
 * endpoint dead, the others abandon it too, so a long poll on a dead member ends as soon as another member has answered a keep-alive.
 */
export class EndpointCaller {
  private readonly endpoints: readonly string[];
  private readonly send: typeof fetch;
  private readonly slots = new RequestSlots();
  private current = 0;
  private polls = 0;
  private answerMs = 0;
  private hasAnswer = false;
  /** When the service itself last gave a final response. */
  private servedMs = -Infinity;
  private waryUntilMs = -Infinity;
  /** When the newest answered request was sent. Renewals do not count, because a busy service lets them go first. */
  private passedMs = -Infinity;
  /** When the current endpoint last gave a final response, and when a call last began to ask further endpoints. */
  private heardMs = -Infinity;
  private probedMs = -Infinity;
  /** What each endpoint has done since the last final response. */
  private readonly failures = new Map<string, string | LockClientError>();
  /** For each endpoint, the functions that cancel its in-flight attempts. */
  private readonly running = new Map<string, Set<() => void>>();

  constructor(endpoints: readonly string[], send: typeof fetch) {
    this.endpoints = [...new Set(endpoints)];
    this.send = send;
  }

  get endpoint(): string {
    return this.endpoints[this.current] ?? '';
  }

  /** The time after which an endpoint that has not answered counts as silent. */
  get silenceMs(): number {
    return Math.max(this.isWary ? warySilenceMs : minSilenceMs, 2 * this.answerMs);
  }

  private get isWary(): boolean {
    return monotonicMs() < this.waryUntilMs;
  }

  /** Says which endpoints were asked in vain, and what each did, for error messages. Undefined if the last attempt got a final response. */
  get lastFailure(): string | undefined {
    if (this.hasAnswer && this.failures.size === 0) return undefined;
    const all = this.failures.size === 0 ? [[this.endpoint, 'no answer yet'] as const] : [...this.failures];
    const texts = all.map(([endpoint, what]) => `${endpoint} (${typeof what === 'string' ? what : what.message})`);
    const list = withoutPasswords(texts.join(', '));
    if (all.some(([, what]) => typeof what !== 'string')) return `no member could serve the request: ${list}.`;
    if (list.includes('ERR_ACCESS_DENIED')) return "Node's permission model denies the network. Run Node with --allow-net.";
    const hint = list.includes('no answer') ? ' A member also stays silent for some seconds if it has no quorum.' : '';
    // Browsers hide answers from a page whose origin the service does not allow.
    const { origin } = globalThis as { readonly origin?: string };
    return `no server answered at ${list}. Is the lock service running there${origin === undefined ? '' : `, with --cors ${origin}`}?${hint}`;
  }

  /**
   * Makes a call, which must be idempotent: it is repeated with exponential backoff, and goes to a further endpoint while one is silent.
   * Rejects with a `LockClientError` or with the signal's reason.
   */
  async call(plan: CallPlan): Promise<CallResponse> {
    let [unknown, missingSinceMs] = [false, Infinity];
    const isFinal = (answer: CallResponse, servedMs: number): boolean => {
      if (answer.status !== 404 || !isForeignError(answer) || servedMs === -Infinity) return true;
      missingSinceMs = Math.min(missingSinceMs, monotonicMs());
      return servedMs > missingSinceMs + missingRouteMs;
    };
    for (let round = 0; ; round++) {
      const backoffMs = round === 0 ? 0 : Math.min(maxBackoffMs, initialBackoffMs * 2 ** round);
      if (round > 0) await sleep(backoffMs * (0.5 + Math.random() / 2), plan.signal, plan);
      const run = async (): Promise<Round> => {
        plan.signal.throwIfAborted();
        if ((round > 0 || this.failures.size > 0) && monotonicMs() >= plan.untilMs()) throw this.unavailableError(unknown);
        const { servedMs } = this;
        return this.round({ isFinal: (answer) => isFinal(answer, servedMs), ...plan });
      };
      const { answer, isInDoubt } = await unlessAborted(
        plan.background === true ? run() : this.slots.run(plan, run),
        plan.signal,
      );
      plan.signal.throwIfAborted();
      unknown ||= isInDoubt;
      if (answer !== undefined && answer.status < 400) return answer;
      if (answer !== undefined) throw unknown ? withUnknownOutcome(errorOf(answer)) : errorOf(answer);
    }
  }

  /** Makes one long poll at the current endpoint, and returns undefined unless it succeeds. The caller can bear to lose `spareMs` at a silent member. */
  async poll(planOf: (waitMs: number) => Omit<RequestPlan, 'attemptMs'>, spareMs: number): Promise<CallResponse | undefined> {
    const wantedMs = this.isWary ? 0 : Math.min(spareMs, usualPollMs);
    const waitMs = Math.round(Math.min(Math.max(++this.polls * pollSpacingMs, wantedMs, this.silenceMs, minPollMs), maxPollMs));
    const plan = { ...planOf(waitMs), attemptMs: waitMs + this.silenceMs };
    const answer = await this.attempt(this.endpoint, plan, 0);
    this.polls -= 1;
    plan.signal.throwIfAborted();
    return answer !== undefined && answer.status < 400 ? answer : undefined;
  }

  /** Marks an endpoint as failed: cancels its in-flight attempts and moves on to the next endpoint. */
  lost(endpoint: string): void {
    const all = this.running.get(endpoint) ?? [];
    this.running.delete(endpoint);
    this.leave(endpoint);
    for (const cancel of all) cancel();
  }

  /** Cancels the requests that are left when the client has been closed. */
  close(): void {
    for (const endpoint of this.endpoints) this.lost(endpoint);
  }

  /** Registers a function that cancels a request if its endpoint turns out to be dead. Returns a function that removes it. */
  watch(endpoint: string, cancel: () => void): () => void {
    const all = this.running.get(endpoint) ?? new Set();
    this.running.set(endpoint, all.add(cancel));
    return () => void all.delete(cancel);
  }

  /** Makes later calls start at the next endpoint, if `endpoint` is still the current one. */
  leave(endpoint: string): void {
    if (endpoint === this.endpoint) this.moveTo((this.current + 1) % this.endpoints.length);
  }

  private moveTo(position: number): void {
    [this.current, this.heardMs] = [position, -Infinity];
    this.slots.restart();
  }

  /** True if the endpoint answers other calls, and so is at worst busy. */
  private isAlive(endpoint: string): boolean {
    return endpoint === this.endpoint && monotonicMs() < this.heardMs + this.silenceMs / 2;
  }

  /** Only one call at a time begins to look for another member. The others follow if it finds one, so that a slow service gets no second copy of its load. */
  private claimProbe(): boolean {
    if (this.isAlive(this.endpoint) || monotonicMs() < this.probedMs + this.silenceMs) return false;
    this.probedMs = monotonicMs();
    return true;
  }

  /** Asks each endpoint once, and goes on asking while requests are open and silent, until there is a final response. */
  private async round(plan: CallPlan): Promise<Round> {
    const scope = linked([plan.signal]);
    const [unasked, open] = [new Set(this.endpoints), new Set<Attempt>()];
    let [isInDoubt, mayAsk, isSilent, isProbe, sentMs] = [false, true, false, plan.background === true, 0];
    try {
      while (!plan.signal.aborted) {
        const isLate = unasked.size < this.endpoints.length && monotonicMs() >= plan.untilMs();
        const inTurn = [...this.endpoints.slice(this.current), ...this.endpoints];
        const next = inTurn.find((one) => unasked.has(one)) ?? (isSilent ? this.endpoint : undefined);
        if (next !== undefined && mayAsk && !isLate) {
          unasked.delete(next);
          sentMs = monotonicMs();
          plan.onSend?.();
          const ended = this.attempt(next, { ...plan, signal: scope.signal }, this.silenceMs);
          const attempt: Attempt = { endpoint: next, sentMs, ended: ended.then((answer) => [attempt, answer]) };
          open.add(attempt);
        }
        if (open.size === 0) break;
        const ends = [...open].map(({ ended }) => ended);
        const [attempt, answer] = (await firstWithin(ends, isLate ? undefined : this.silenceMs)) ?? [];
        isSilent = attempt === undefined;
        if (attempt === undefined) {
          for (const { endpoint } of open) this.failures.set(endpoint, 'no answer yet');
          const isPassed = this.passedMs > sentMs || ![...open].some(({ endpoint }) => endpoint === this.endpoint);
          mayAsk = isPassed || (isProbe ||= this.claimProbe());
          continue;
        }
        open.delete(attempt);
        mayAsk = true;
        if (answer !== undefined && !isRetryable(answer) && plan.isFinal?.(answer) !== false) {
          if (plan.background !== true) this.passedMs = Math.max(this.passedMs, attempt.sentMs);
          this.answered(attempt, [...open]);
          if (!isForeignError(answer)) this.servedMs = monotonicMs();
          return { answer, isInDoubt: isInDoubt || open.size > 0 };
        }
        isInDoubt ||= answer === undefined || errorOf(answer).outcome === 'unknown';
        if (answer !== undefined) this.failures.set(attempt.endpoint, errorOf(answer));
        this.leave(attempt.endpoint);
        if (!isProbe && this.slots.isOverfull) break;
      }
      return { answer: undefined, isInDoubt: isInDoubt || open.size > 0 };
    } finally {
      scope.abort(abandoned);
      scope.unlink();
    }
  }

  /** Later calls go to an endpoint that has overtaken the current one. `others` are the attempts of the same call that are still open. */
  private answered({ endpoint, sentMs }: Attempt, others: readonly Attempt[]): void {
    const tookMs = monotonicMs() - sentMs;
    [this.hasAnswer, this.answerMs] = [true, this.hasAnswer ? Math.min(tookMs, this.answerMs + answerStepMs) : tookMs];
    this.failures.clear();
    this.slots.answered(tookMs);
    if (others.some((other) => other.endpoint === endpoint && other.sentMs < sentMs)) this.waryUntilMs = monotonicMs() + waryMs;
    const overtaken = this.endpoint;
    if (endpoint !== overtaken && others.some((other) => other.endpoint === overtaken) && !this.isAlive(overtaken)) {
      this.moveTo(this.endpoints.indexOf(endpoint));
      this.lost(overtaken);
    }
    if (endpoint === this.endpoint) this.heardMs = monotonicMs();
  }

  private unavailableError(unknown: boolean): LockClientError {
    const text = `${this.lastFailure ?? 'no endpoint answered in time.'} Check the endpoints, and try again.`;
    const cause = [...this.failures.values()].findLast((what) => typeof what !== 'string');
    return new LockClientError('E_UNAVAILABLE', text, unknown ? 'unknown' : 'not-applied', cause && { cause });
  }

  /**
   * Makes one attempt. Returns undefined if no member responded, in which case the request may or may not have arrived. A request that is no
   * longer needed may still end within `graceMs`. An abort would close its connection, and an overloaded member is slowest at accepting new ones.
   */
  private async attempt(
    endpoint: string,
    { method, path, body, signal, attemptMs }: RequestPlan,
    graceMs: number,
  ): Promise<CallResponse | undefined> {
    const controller = new AbortController();
    const cancel = (): void => controller.abort(abandoned);
    const fail = (what: string): void => {
      this.failures.set(endpoint, what);
      this.lost(endpoint);
    };
    const unwatch = this.watch(endpoint, cancel);
    const timedOut = (): void => (this.isAlive(endpoint) ? cancel() : fail(`no answer within ${Math.round(attemptMs)} ms`));
    const stopTimer = afterSilence(attemptMs, timedOut, (run, ms) => setTimeout(run, ms));
    let grace: ReturnType<typeof setTimeout> | undefined;
    const forget = onAbort(signal, () => (graceMs === 0 ? cancel() : (grace = setBackgroundTimeout(cancel, graceMs))));
    const sentMs = monotonicMs();
    try {
      const content = body === undefined ? {} : { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
      const response = await this.send(`${endpoint}${path}`, { method, ...content, signal: controller.signal });
      const answer = objectOf(await response.text());
      // A success status without a JSON body comes from a proxy, and does not show that a member handled the request.
      if (answer !== undefined || response.status >= 400) return { status: response.status, body: answer ?? {}, sentMs };
      this.failures.set(endpoint, `HTTP status ${response.status} without JSON`);
    } catch (error) {
      // An attempt that was cancelled says nothing about its endpoint, so the loss of a member is handled only once.
      const { message, cause } = Object(error) as { readonly message?: string; readonly cause?: { readonly code?: string } };
      if (!controller.signal.aborted) fail(cause?.code ?? message ?? 'the connection failed');
    } finally {
      unwatch();
      stopTimer();
      clearTimeout(grace);
      forget();
    }
    return undefined;
  }
}

/** Resolves with the first result, or with undefined after `ms`. */
function firstWithin<T>(promises: readonly Promise<T>[], ms: number | undefined): Promise<T | undefined> {
  let stopTimer: (() => void) | undefined;
  const silence = new Promise<undefined>((resolve) => {
    if (ms !== undefined) stopTimer = afterSilence(ms, () => resolve(undefined));
  });
  return Promise.race([...promises, silence]).finally(stopTimer);
}
