import type { Client, ReadOptions } from '@quorate/client';
import { ConsensusError, crc32, decodeText } from '@quorate/interface';
import type { ReadLevel } from '@quorate/interface';
import { TransferSize } from '@quorate/runtime/internal';
import { decodeResult } from '../queries/query-messages.ts';
import type { WatchOptions } from '../queries/query-types.ts';
import { wholeState } from '../state/plain-machine.ts';
import { changeStream, gapError } from './change-stream.ts';
import type { LoggedEvent, StopSignalOptions } from './change-stream.ts';
import { decodePollReply, encodePoll, pageBytes } from './poll-messages.ts';
import type { Poll, PollReply } from './poll-messages.ts';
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

  constructor(client: Pick<Client, 'read'>, parts: ClientParts) {
    this.#client = client;
    this.#parts = parts;
    this.clock = parts.clock;
    this.#waitMs = Math.ceil(Math.min(parts.stallMs, attemptMs) / 2);
  }

  events(options: StopSignalOptions | undefined): AsyncIterableIterator<LoggedEvent<object>> {
    return changeStream(options, (signal) => {
      const waitMs = this.#waitMs;
      // The barrier makes sure that the events of this client's later commands are included.
      const first = this.#client.read(encodePoll({ for: 'position', waitMs }), { signal, barrier: true }).then(replyOf);
      // The consumer gets a failure from its first `next`.
      first.catch(() => undefined);
      let after: number | undefined;
      const size = new TransferSize(pageBytes);
      let page: Iterator<LoggedEvent<object>, undefined> = [].values();
      return () =>
        this.#untilClosed(async () => {
          after ??= (await first).index ?? 0;
          for (;;) {
            const { value } = page.next();
            if (value !== undefined) return { value };
            const askedMs = this.clock.monotonicMs();
            const reply = await this.#poll({ for: 'events', after, waitMs, bytes: size.bytes }, { signal });
            size.measure(reply.isFull === true ? size.bytes : 0, this.clock.monotonicMs() - askedMs);
            if (reply.isGap === true) throw gapError(after);
            after = reply.index ?? after;
            page = (reply.batches ?? []).flatMap(([index, events]) => events.map((event) => ({ index, event }))).values();
          }
        });
    });
  }

  /** Implements `watch` for an encoded query. */
  watchQuery(request: Uint8Array, options: WatchOptions | undefined): AsyncIterableIterator<unknown> {
    const source = this.sourceOf(request, (bytes) => [decodeResult(bytes)]);
    return watchState((boxed) => (boxed as unknown[])[0], options, source);
  }

  sourceOf(request: Uint8Array, decode: Subject['decode']): StateSource {
    return {
      clock: this.clock,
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
    const waitMs = this.#waitMs;
    const poll: Poll =
      request === wholeState ? { for: 'state', hash, waitMs } : { for: 'query', hash, waitMs, query: decodeText(request) ?? '' };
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

  async #poll(poll: Poll, options: ReadOptions): Promise<PollReply> {
    return replyOf(await this.#retry(this.#parts.poll, encodePoll(poll), options));
  }

  async #retry(read: Client['read'], request: Uint8Array, options: ReadOptions): Promise<Uint8Array> {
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
        await sleep(clock, retryMs);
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
  const text =
    'this member does not serve watch and events to clients: it runs an older release, or has a "stateMachine" instead of a "state". Upgrade the members, or use read.';
  throw new ConsensusError('E_VERSION', text, 'not-applied');
}
