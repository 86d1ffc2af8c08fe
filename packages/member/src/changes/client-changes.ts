import type { Client, ReadOptions } from '@quorate/client';
import { ConsensusError, crc32, decodeText, encodeText } from '@quorate/interface';
import type { ReadLevel } from '@quorate/interface';
import { TransferSize } from '@quorate/runtime/internal';
import { decodeResult } from '../queries/query-messages.ts';
import type { WatchOptions } from '../queries/query-types.ts';
import { wholeState } from '../state/plain-machine.ts';
import { changeStream } from './change-stream.ts';
import type { EventOptions, Followed, LoggedEvent, Pull, SubscribeOptions, Subscription } from './change-stream.ts';
import { Freshness } from './freshness.ts';
import { decodePollReply, encodePoll, pageBytes } from './poll-messages.ts';
import type { Poll, PollReply } from './poll-messages.ts';
import { gapError, parsePosition, positionAt, positionIn, takenOf } from './positions.ts';
import type { Position } from './positions.ts';
import type { TimeSlices } from './time-slices.ts';
import { Condition, sleep } from './waiting.ts';
import type { Clock } from './waiting.ts';
import { watchState } from './watch.ts';
import type { NextState, StateSource } from './watch.ts';

/** What `ClientChanges` needs besides the client. */
interface ClientParts {
  readonly clock: Clock;
  /** The client's option of that name. */
  readonly stallMs: number;
  /** True once the client is closed, which ends the iterations without an error. */
  readonly isClosed: () => boolean;
  /** Sends a poll for an iteration that reads at the given consistency. */
  readonly poll: Client['read'];
  /** Runs the selectors and the loops of watchers. */
  readonly slices: TimeSlices;
  /** The errors besides `E_TIMEOUT` after which another attempt may help. Default: none, because a client retries by itself. */
  readonly transient?: ReadonlySet<string>;
}

/** What a `watch` reads: the whole state, or a query. */
interface Subject {
  readonly request: Uint8Array;
  readonly decode: (bytes: Uint8Array) => object;
  readonly consistency: ReadLevel;
}

interface Fetched {
  readonly state: object;
  readonly hash: number;
}

/** The wait for the state to differ from one hash, which all watchers that have this state share. */
interface SharedWait {
  watchers: number;
  readonly stop: AbortController;
  readonly settled: Condition;
  outcome?: Fetched | { readonly error: unknown };
}

type Stoppable = ReadOptions & { readonly signal: AbortSignal };

/** The timeout of each attempt during an outage. The client retries within it, and the attempts never end. */
const attemptMs = 30_000;
const retryMs = 100;

/**
 * Implements `watch` and `events` of a client, and `watch` of a group, with long polls. The first request of each fails like any read, which reveals a
 * wrong address. Later ones outlast any outage.
 */
export class ClientChanges {
  readonly clock: Clock;
  readonly #client: Pick<Client, 'read'>;
  readonly #parts: ClientParts;
  /** A member answers within half the stall timeout, so that the client can tell an idle member from a hung one. */
  readonly #waitMs: number;
  readonly #waits = new Map<string, SharedWait>();
  readonly #probes = new Map<string, Freshness>();

  constructor(client: Pick<Client, 'read'>, parts: ClientParts) {
    this.#client = client;
    this.#parts = parts;
    this.clock = parts.clock;
    this.#waitMs = Math.ceil(Math.min(parts.stallMs, attemptMs) / 2);
  }

  events(options: EventOptions | undefined): Subscription<LoggedEvent<object>> {
    const after = parsePosition(options?.after);
    const begin = (signal: AbortSignal): Pull<LoggedEvent<object>> => {
      const first = this.#begin({ for: 'position', waitMs: this.#waitMs }, signal);
      let pull: Pull<LoggedEvent<object>> | undefined;
      return () =>
        this.#untilClosed(async () => {
          const { log, index = 0 } = await first;
          if (after !== undefined && after.log !== log) throw gapError(after.index);
          return (pull ??= this.#eventsAfter(after ?? { log: log ?? '', index, taken: 0 }, signal))();
        });
    };
    return changeStream(options, this.#freshnessOf(wholeState), begin, 'after');
  }

  /** Implements `follow`. `select` makes the value from the answer to `request`. */
  follow<Value>(
    request: Uint8Array,
    select: (answer: Uint8Array) => Value,
    options: SubscribeOptions | undefined,
  ): Subscription<Followed<Value, object>> {
    return changeStream<Followed<Value, object>>(options, this.#freshnessOf(wholeState), (signal) => {
      const first = this.#begin({ ...this.#pollFor(request, 0), withAnswer: true }, signal);
      let pull: Pull<LoggedEvent<object>> | undefined;
      return () =>
        this.#untilClosed<{ readonly value: Followed<Value, object> } | undefined>(async () => {
          if (pull !== undefined) return pull();
          const { log = '', index = 0, answer } = await first;
          if (answer === undefined) throw lacking('follow');
          pull = this.#eventsAfter({ log, index, taken: 0 }, signal);
          const value = await this.#parts.slices.run(() => select(encodeText(answer)));
          return { value: { value, position: positionAt(log, index) } };
        });
    });
  }

  /** Sends the first request of an iteration. Its barrier makes sure that the events of this client's later commands are included. */
  #begin(poll: Poll, signal: AbortSignal): Promise<PollReply> {
    const first = this.#client.read(encodePoll(poll), { signal, barrier: true }).then(replyOf);
    // The consumer gets a failure from its first `next`.
    first.catch(() => undefined);
    return first;
  }

  #eventsAfter(start: Position, signal: AbortSignal): Pull<LoggedEvent<object>> {
    let { log, index: after } = start;
    const size = new TransferSize(pageBytes);
    let page: Iterator<LoggedEvent<object>, undefined> = [].values();
    const itemsOf = ([index, events]: readonly [number, readonly object[]]): LoggedEvent<object>[] =>
      events
        .map((event, i) => ({ index, event, position: positionIn(log, index, i + 1, events.length) }))
        .slice(takenOf(start, index));
    return async () => {
      for (;;) {
        const { value } = page.next();
        if (value !== undefined) return { value };
        const askedMs = this.clock.monotonicMs();
        const reply = await this.#poll({ for: 'events', after, waitMs: this.#waitMs, bytes: size.bytes }, { signal });
        size.measure(reply.isFull === true ? size.bytes : 0, this.clock.monotonicMs() - askedMs);
        if (reply.isGap === true) throw gapError(after);
        [log, after] = [reply.log ?? log, reply.index ?? after];
        page = (reply.batches ?? []).flatMap(itemsOf).values();
      }
    };
  }

  /** The probe is the watched query, because a `clientGuard` may allow nothing else. Identical subscriptions share it. */
  #freshnessOf(request: Uint8Array): Pick<Freshness, 'listen'> {
    const { clock, isClosed } = this.#parts;
    const asked = request === wholeState ? encodePoll({ for: 'position', waitMs: 2 * this.#waitMs }) : request;
    const probe = (timeoutMs: number): Promise<unknown> => this.#client.read(asked, { timeoutMs });
    return {
      listen: (onStale, stop) => {
        const key = decodeText(request) ?? '';
        const freshness = this.#probes.get(key) ?? new Freshness({ clock, intervalMs: this.#waitMs, probe, isClosed });
        this.#probes.set(key, freshness);
        freshness.listen(onStale, stop);
        stop.addEventListener('abort', () => {
          if (freshness.isIdle) this.#probes.delete(key);
        });
      },
    };
  }

  #pollFor(request: Uint8Array, hash: number): Extract<Poll, { readonly hash: number }> {
    const waitMs = this.#waitMs;
    return request === wholeState
      ? { for: 'state', hash, waitMs }
      : { for: 'query', hash, waitMs, query: decodeText(request) ?? '' };
  }

  /** Implements `watch` for an encoded query. */
  watchQuery(request: Uint8Array, options: WatchOptions | undefined): Subscription<unknown> {
    const source = this.sourceOf(request, (bytes) => [decodeResult(bytes)]);
    return watchState((boxed) => (boxed as unknown[])[0], options, source);
  }

  sourceOf(request: Uint8Array, decode: Subject['decode']): StateSource {
    return {
      clock: this.clock,
      freshness: this.#freshnessOf(request),
      run: (work) => this.#parts.slices.run(work),
      states: (signal, consistency) => this.#states({ request, decode, consistency }, signal),
    };
  }

  /** Returns the states for one `watch`. Every state comes from a read, so a failover leads to no older one than its level allows. */
  #states(subject: Subject, signal: AbortSignal): NextState {
    const { request, consistency } = subject;
    let last: Fetched | undefined;
    return () =>
      this.#untilClosed(async () => {
        last =
          last === undefined
            ? fetched(subject, await this.#client.read(request, { signal, consistency }))
            : await this.#next(subject, last.hash, signal);
        return last?.state;
      });
  }

  async #next(subject: Subject, hash: number, signal: AbortSignal): Promise<Fetched | undefined> {
    const key = `${subject.consistency} ${hash} ${decodeText(subject.request)}`;
    const wait = this.#waits.get(key) ?? this.#beginWait(subject, hash, key);
    wait.watchers += 1;
    await wait.settled.wait(signal);
    if (--wait.watchers === 0) {
      if (this.#waits.get(key) === wait) this.#waits.delete(key);
      wait.stop.abort();
    }
    if (wait.outcome !== undefined && 'error' in wait.outcome) throw wait.outcome.error;
    return wait.outcome;
  }

  #beginWait(subject: Subject, hash: number, key: string): SharedWait {
    const { request, consistency } = subject;
    const poll = this.#pollFor(request, hash);
    const wait: SharedWait = { watchers: 0, stop: new AbortController(), settled: new Condition() };
    const { signal } = wait.stop;
    const fetchChange = async (): Promise<Fetched> => {
      try {
        let reply: PollReply = {};
        while (reply.isChanged !== true) reply = await this.#poll(poll, { signal, consistency });
      } finally {
        // No watcher may join a read that has begun, because it may already have seen a newer state.
        if (this.#waits.get(key) === wait) this.#waits.delete(key);
      }
      return fetched(subject, await this.#retry(this.#client.read, request, { signal, consistency }));
    };
    const settle = (outcome: NonNullable<SharedWait['outcome']>): void => {
      wait.outcome = outcome;
      wait.settled.notify();
    };
    this.#waits.set(key, wait);
    fetchChange().then(settle, (error: unknown) => settle({ error }));
    return wait;
  }

  async #poll(poll: Poll, options: Stoppable): Promise<PollReply> {
    return replyOf(await this.#retry(this.#parts.poll, encodePoll(poll), options));
  }

  async #retry(read: Client['read'], request: Uint8Array, options: Stoppable): Promise<Uint8Array> {
    const { clock } = this;
    for (;;) {
      const deadlineMs = clock.monotonicMs() + attemptMs;
      try {
        return await read(request, { ...options, timeoutMs: attemptMs });
      } catch (error) {
        if (clock.monotonicMs() >= deadlineMs) continue;
        const { code } = error as ConsensusError;
        // A call that has waited too long behind others is dropped before its deadline.
        if (code !== 'E_TIMEOUT' && !this.#parts.transient?.has(code)) throw error;
        await sleep(clock, retryMs, options.signal);
      }
    }
  }

  async #untilClosed<T>(run: () => Promise<T>): Promise<T | undefined> {
    try {
      return await run();
    } catch (error) {
      if (this.#parts.isClosed()) return undefined;
      throw error;
    }
  }
}

function fetched({ decode }: Subject, bytes: Uint8Array): Fetched {
  return { state: decode(bytes), hash: crc32(bytes, 0) };
}

function replyOf(bytes: Uint8Array): PollReply {
  const reply = decodePollReply(bytes);
  if (reply !== undefined) return reply;
  throw lacking('watch and events');
}

function lacking(calls: string): ConsensusError {
  const text = `this member does not serve ${calls} to clients: it runs an older release, or has a "stateMachine" instead of a "state". Upgrade the members, or use read.`;
  return new ConsensusError('E_VERSION', text, 'not-applied');
}
