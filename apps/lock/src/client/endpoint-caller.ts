import { LockClientError } from './lock-client-error.ts';
import { monotonicMs, onAbort, sleep } from './timers.ts';

/** The description of one HTTP call, which may take several attempts. */
export interface CallPlan {
  readonly method: 'GET' | 'POST' | 'DELETE';
  readonly path: string;
  readonly body?: object;
  /** Aborts the call, which then rejects with the signal's reason. */
  readonly signal: AbortSignal;
  /** The timeout of one attempt, after which the next endpoint is tried. */
  readonly attemptMs: number;
  /** Returns the deadline after which no new attempt starts. It is a function because session renewals extend the deadline. */
  readonly untilMs: () => number;
  /** If true, the process may end between two attempts. Default false. */
  readonly background?: boolean;
}

/** The response to a call. */
export interface CallResponse {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
  /** The time at which the successful attempt was sent. */
  readonly sentMs: number;
}

const maxBackoffMs = 500;
const initialBackoffMs = 10;
/** The HTTP statuses that are retried, because another member or a later attempt may succeed. */
const retryableStatuses: ReadonlySet<number> = new Set([408, 429, 500, 502, 503, 504]);

/**
 * Sends HTTP calls with retries and failover between endpoints. All calls share the current endpoint. When one call finds that
 * endpoint dead, the others abandon it too, so a long poll on a dead member ends as soon as a keep-alive times out.
 */
export class EndpointCaller {
  private readonly endpoints: readonly string[];
  private readonly send: typeof fetch;
  private current = 0;
  /** The result of the last completed attempt: a final response, no response, or a retryable error. */
  private last: 'answer' | 'silence' | LockClientError = 'silence';
  /** For each endpoint, the functions that cancel its in-flight attempts. */
  private readonly running = new Map<string, Set<() => void>>();

  constructor(endpoints: readonly string[], send: typeof fetch) {
    this.endpoints = endpoints;
    this.send = send;
  }

  get endpoint(): string {
    return this.endpoints[this.current] ?? '';
  }

  /** Describes why the last attempt failed, for error messages. Undefined if it got a final response. */
  get lastFailure(): string | undefined {
    if (this.last === 'answer') return undefined;
    if (this.last !== 'silence') return `no member could serve the request: ${this.last.message}`;
    // Browsers hide answers from a page whose origin the service does not allow.
    const { origin } = globalThis as { readonly origin?: string };
    const allowed = origin === undefined ? '' : `, with --cors ${origin}`;
    return `no server answered at ${this.endpoints.join(', ')}. Is the lock service running there${allowed}?`;
  }

  /**
   * Makes a call, retrying with exponential backoff, so the request must be idempotent. Rejects with a `LockClientError` or with
   * the signal's reason.
   */
  async call(plan: CallPlan): Promise<CallResponse> {
    let last: LockClientError | undefined;
    let unknown = false;
    for (let attempt = 0; ; attempt++) {
      if (attempt > 0 && attempt % this.endpoints.length === 0) {
        const backoffMs = Math.min(maxBackoffMs, initialBackoffMs * 2 ** (attempt / this.endpoints.length));
        await sleep(backoffMs * (0.5 + Math.random() / 2), plan.signal, plan);
      }
      plan.signal.throwIfAborted();
      if (attempt > 0 && monotonicMs() >= plan.untilMs()) throw this.unavailableError(last, unknown);
      const { endpoint } = this;
      const answer = await this.attempt(endpoint, plan);
      plan.signal.throwIfAborted();
      if (answer === undefined || retryableStatuses.has(answer.status)) {
        last = answer === undefined ? undefined : errorOf(answer);
        this.last = last ?? 'silence';
      } else {
        this.last = 'answer';
        if (answer.status < 400) return answer;
        throw unknown ? withUnknownOutcome(errorOf(answer)) : errorOf(answer);
      }
      unknown ||= last === undefined || last.outcome === 'unknown';
      this.leave(endpoint);
    }
  }

  /** Marks an endpoint as failed: cancels its in-flight attempts and moves on to the next endpoint. */
  lost(endpoint: string): void {
    this.leave(endpoint);
    for (const cancel of this.running.get(endpoint) ?? []) cancel();
  }

  /** Registers a function that cancels a request if its endpoint turns out to be dead. Returns a function that removes it. */
  watch(endpoint: string, cancel: () => void): () => void {
    const all = this.running.get(endpoint) ?? new Set();
    this.running.set(endpoint, all.add(cancel));
    return () => void all.delete(cancel);
  }

  /** Makes later calls start at the next endpoint, if `endpoint` is still the current one. */
  leave(endpoint: string): void {
    if (endpoint === this.endpoint) this.current = (this.current + 1) % this.endpoints.length;
  }

  private unavailableError(last: LockClientError | undefined, unknown: boolean): LockClientError {
    const text = `${this.lastFailure ?? 'no endpoint answered in time.'} Check the endpoints, and try again.`;
    const options = last === undefined ? undefined : { cause: last };
    return new LockClientError('E_UNAVAILABLE', text, unknown ? 'unknown' : 'not-applied', options);
  }

  /** Makes one attempt. Returns undefined if no member responded, in which case the request may or may not have arrived. */
  private async attempt(
    endpoint: string,
    { method, path, body, signal, attemptMs }: CallPlan,
  ): Promise<CallResponse | undefined> {
    const controller = new AbortController();
    const cancel = (): void => controller.abort();
    const unwatch = this.watch(endpoint, cancel);
    const timer = setTimeout(cancel, attemptMs);
    const forget = onAbort(signal, cancel);
    const sentMs = monotonicMs();
    try {
      const content = body === undefined ? {} : { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
      const response = await this.send(`${endpoint}${path}`, { method, ...content, signal: controller.signal });
      const answer = objectOf(await response.text());
      // A success status without a JSON body comes from a proxy, and does not show that a member handled the request.
      if (answer === undefined && response.status < 400) return undefined;
      return { status: response.status, body: answer ?? {}, sentMs };
    } catch {
      unwatch();
      if (!signal.aborted) this.lost(endpoint);
      return undefined;
    } finally {
      unwatch();
      clearTimeout(timer);
      forget();
    }
  }
}

function objectOf(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the same error with the outcome `unknown`, because an earlier attempt may still arrive and succeed. */
function withUnknownOutcome(refusal: LockClientError): LockClientError {
  return new LockClientError(refusal.code, refusal.message, 'unknown', { cause: refusal });
}

/** Parses the error in the body of a response. */
export function refusalOf(status: number, text: string): LockClientError {
  return errorOf({ status, body: objectOf(text) ?? {}, sentMs: 0 });
}

function errorOf({ status, body }: CallResponse): LockClientError {
  const { code, message, outcome } = body;
  const known = typeof code === 'string' && typeof message === 'string';
  // The body is not an error of the lock service; it may be a proxy's error page.
  if (!known)
    return new LockClientError('E_UNAVAILABLE', `the endpoint responded with HTTP status ${status}. Try again.`, 'unknown');
  return new LockClientError(code, message, outcome === 'not-applied' ? 'not-applied' : 'unknown');
}
