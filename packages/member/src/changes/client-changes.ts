import type { Client, ReadOptions } from '@quorate/client';
import { ConsensusError, crc32 } from '@quorate/interface';
import { wholeState } from '../state/plain-machine.ts';
import { changeStream, gapError } from './change-stream.ts';
import type { LoggedEvent, StopSignalOptions } from './change-stream.ts';
import { decodePollReply, encodePoll } from './poll-messages.ts';
import type { Poll, PollReply } from './poll-messages.ts';
import { Condition } from './waiting.ts';
import type { Clock } from './waiting.ts';
import type { NextState, StateSource } from './watch.ts';

/** What `ClientChanges` needs besides the client. */
interface ClientParts {
  readonly clock: Clock;
  /** The client's option of that name. */
  readonly stallMs: number;
  readonly decodeState: (bytes: Uint8Array) => object;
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

/**
 * Implements `watch` and `events` of a client with long polls. The first request of each fails like any read, which reveals a
 * wrong address. Later ones outlast any outage.
 */
export class ClientChanges implements StateSource {
  readonly clock: Clock;
  readonly #client: Client;
  readonly #parts: ClientParts;
  /** A member answers within half the stall timeout, so that the client can tell an idle member from a hung one. */
  readonly #waitMs: number;
  readonly #waits = new Map<number, SharedWait>();
  /** Set when the client is closed, which ends the iterations without an error. */
  isClosed = false;

  constructor(client: Client, parts: ClientParts) {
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
      let page: Iterator<LoggedEvent<object>, undefined> = [].values();
      return () =>
        this.#untilClosed(async () => {
          after ??= (await first).index ?? 0;
          for (;;) {
            const { value } = page.next();
            if (value !== undefined) return { value };
            const reply = await this.#poll({ for: 'events', after, waitMs }, signal);
            if (reply.isGap === true) throw gapError(after);
            after = reply.index ?? after;
            page = (reply.batches ?? []).flatMap(([index, events]) => events.map((event) => ({ index, event }))).values();
          }
        });
    });
  }

  /** Returns the states for one `watch`. Every state comes from a linearizable read, so a failover never leads to an older one. */
  states(signal: AbortSignal): NextState {
    let last: Fetched | undefined;
    return () =>
      this.#untilClosed(async () => {
        last =
          last === undefined
            ? this.#fetched(await this.#client.read(wholeState, { signal }))
            : await this.#next(last.hash, signal);
        return last?.state;
      });
  }

  async #next(hash: number, signal: AbortSignal): Promise<Fetched | undefined> {
    const wait = this.#waits.get(hash) ?? this.#beginWait(hash);
    wait.watchers += 1;
    await wait.settled.wait(signal);
    if (--wait.watchers === 0) {
      if (this.#waits.get(hash) === wait) this.#waits.delete(hash);
      wait.stop.abort();
    }
    if (wait.outcome !== undefined && 'error' in wait.outcome) throw wait.outcome.error;
    return wait.outcome;
  }

  #beginWait(hash: number): SharedWait {
    const wait: SharedWait = { watchers: 0, stop: new AbortController(), settled: new Condition() };
    const { signal } = wait.stop;
    const fetchChange = async (): Promise<Fetched> => {
      try {
        let reply: PollReply = {};
        while (reply.isChanged !== true) reply = await this.#poll({ for: 'state', hash, waitMs: this.#waitMs }, signal);
      } finally {
        // No watcher may join a read that has begun, because it may already have seen a newer state.
        if (this.#waits.get(hash) === wait) this.#waits.delete(hash);
      }
      return this.#fetched(await this.#read(wholeState, { signal }));
    };
    const settle = (outcome: NonNullable<SharedWait['outcome']>): void => {
      wait.outcome = outcome;
      wait.settled.notify();
    };
    this.#waits.set(hash, wait);
    fetchChange().then(settle, (error: unknown) => settle({ error }));
    return wait;
  }

  #fetched(bytes: Uint8Array): Fetched {
    return { state: this.#parts.decodeState(bytes), hash: crc32(bytes, 0) };
  }

  async #poll(poll: Poll, signal: AbortSignal): Promise<PollReply> {
    // A member of an older release treats the poll as a read, and answers a local one at once.
    return replyOf(await this.#read(encodePoll(poll), { signal, consistency: 'local' }));
  }

  async #read(request: Uint8Array, options: ReadOptions): Promise<Uint8Array> {
    const { clock } = this;
    for (;;) {
      const deadlineMs = clock.monotonicMs() + attemptMs;
      try {
        return await this.#client.read(request, { ...options, timeoutMs: attemptMs });
      } catch (error) {
        // The client gives up before the deadline only if another attempt cannot help.
        if (clock.monotonicMs() < deadlineMs) throw error;
      }
    }
  }

  async #untilClosed<T>(run: () => Promise<T>): Promise<T | undefined> {
    try {
      return await run();
    } catch (error) {
      if (this.isClosed) return undefined;
      throw error;
    }
  }
}

function replyOf(bytes: Uint8Array): PollReply {
  const reply = decodePollReply(bytes);
  if (reply !== undefined) return reply;
  const text =
    'this member does not serve watch and events to clients: it runs an older release, or has a "stateMachine" instead of a "state". Upgrade the members, or use read.';
  throw new ConsensusError('E_VERSION', text, 'not-applied');
}
