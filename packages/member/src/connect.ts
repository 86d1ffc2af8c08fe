import { createClient, defaultClientOptions } from '@quorate/client';
import type { Client, ClientOptions, ExecuteOptions, ReadOptions } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { argumentError, ConsensusError, decodeText } from '@quorate/interface';
import type { GivenOptions } from '@quorate/interface';
import { TimeBudget } from '@quorate/replica/internal';
import type { EventOptions, Followed, LoggedEvent, SubscribeOptions, Subscription } from './changes/change-stream.ts';
import { ClientChanges } from './changes/client-changes.ts';
import { watchState } from './changes/watch.ts';
import { closable } from './disposal.ts';
import type { Closable } from './disposal.ts';
import type { Execute } from './state/execute.ts';
import { decodeReply, encodeCommand, wholeState } from './state/plain-machine.ts';
import { NewObjects } from './state/mutations/draft/new-objects.ts';
import { unstatedVersions } from './state/shape/unstated-versions.ts';
import { parseWhole } from './state/shape/whole-reads.ts';
import type { StateDefinition } from './state/state-definition.ts';
import { TimeSlices } from './changes/time-slices.ts';
import { decodeResult, encodeQuery, rethrowWithAdvice } from './queries/query-messages.ts';
import type { Queries, QueryCalls } from './queries/query-types.ts';
import { sharedFetches } from './queries/shared-fetches.ts';

/**
 * A client for members whose state is plain data. Calls are retried until their deadline, and each command is applied at most
 * once.
 */
export interface StateClient<State, Command, Reply, Event extends object = object>
  extends Pick<Client, 'status' | 'close'>, Closable {
  /** Replicates a command and resolves with what `apply` returned. With the option `id`, the command is safe to repeat. */
  execute: Execute<Command, Reply, ExecuteOptions>;
  /**
   * Fetches the whole state and resolves with what `look` returns for it. If the state is large, pass a query instead.
   */
  read<Result>(look: (state: State) => Result, options?: ReadOptions): Promise<Result>;
  /**
   * Iterates over what `selector` returns for the state: first for the current state, as a linearizable read sees it, and then each
   * time the result differs. A slow consumer gets only the latest value. The iteration ends with `break`, the signal or `close`, and
   * throws what the selector throws. The first value fails as `read` does; after it, the iteration outlasts failovers and outages.
   * Each change of the state fetches the whole state, once for all watchers of this client.
   */
  watch<Value>(selector: (state: State) => Value, options?: SubscribeOptions): Subscription<Value>;
  /**
   * Iterates over the events that `apply` emits from now on, or `after` a position, in log order and each once, also across a failover. Later calls of this
   * client wait until the iteration has begun, which fails as `read` does. It ends with `break`, the signal or `close`, and throws
   * `E_COMPACTED` instead of skipping events that the member no longer has. Members of older releases cause `E_VERSION`.
   */
  events(options?: EventOptions): Subscription<LoggedEvent<Event>>;
  /** Iterates over what `selector` returns for the whole state, and then over the events after that state, as a member's `follow` does. */
  follow<Value>(selector: (state: State) => Value, options?: SubscribeOptions): Subscription<Followed<Value, Event>>;
}

/** The options of {@link connect}. Those not listed here are the options of `createClient`, which requires `transport` and `host`. */
export interface ConnectOptions extends GivenOptions<Omit<ClientOptions, 'endpoints' | 'codec'>> {
  /**
   * If true, commands, requests and replies are bytes. Use it for members that were opened with `stateMachine` instead of
   * `state`. Default false.
   */
  readonly bytes?: boolean | undefined;
}

/**
 * Creates a client for the members whose `clientTransport` listens at these URLs, given as an array or a comma-separated string.
 * The client connects in the background, and fails over to the next member if one is unreachable. The option `state`
 * supplies the types, and the `minVersion` for selectors. Throws `E_USAGE` for an invalid argument.
 *
 * @example
 * ```ts
 * await using client = connect('tcp://127.0.0.1:8001', { state: counter, transport: tcpTransport({ listen: [] }), host: nodeHost() });
 * await client.execute({ add: 1 });
 * console.log(await client.read((state) => state.total));
 * ```
 */
export function connect(urls: string | readonly string[], options: ConnectOptions & { readonly bytes: true }): Client & Closable;
export function connect<State extends object, Command, Reply, Event extends object, Q extends Queries<State> = Queries<State>>(
  urls: string | readonly string[],
  options: ConnectOptions & { readonly state: StateDefinition<State, Command, Reply, Event, Q> },
): StateClient<State, Command, Reply, Event> & QueryCalls<Q, Event, ReadOptions>;
export function connect<State = unknown, Command = unknown, Reply = unknown, Event extends object = object>(
  urls: string | readonly string[],
  options: ConnectOptions,
): StateClient<State, Command, Reply, Event>;
export function connect(urls: string | readonly string[], given?: ConnectOptions & { readonly state?: unknown }): object {
  const { bytes = false, state, ...options } = given ?? ({} as NonNullable<typeof given>);
  for (const name of ['endpoints', 'codec'])
    if ((options as Record<string, unknown>)[name] !== undefined)
      throw argumentError(`connect has no option "${name}". Remove it, or call createClient.`);
  const unstated = unstatedVersions(state as object | undefined);
  if (unstated !== undefined) throw argumentError(`connect: ${unstated}.`);
  const client = createClient({ ...options, endpoints: splitUrls(urls), codec: runtimeCodec });
  return bytes ? closable(client) : stateClientOf(client, options, state as object | undefined);
}

/** Splits a comma-separated list of URLs. */
export function splitUrls(urls: string | readonly string[]): readonly string[] {
  return typeof urls === 'string' ? urls.split(',').map((url) => url.trim()) : urls;
}

/** A client's selectors run for about this long before the event loop gets a turn. */
const sliceMs = 10;

function stateClientOf(
  client: Client,
  { host: clock, stallMs }: ConnectOptions,
  program: object | undefined,
): StateClient<unknown, unknown, unknown> {
  const decodeState = (answer: Uint8Array): object =>
    asJson((bytes) => parseWhole(decodeText(bytes) ?? '', program), answer) as object;
  let isClosed = false;
  const read: Client['read'] = (request, options) =>
    client.read(request, options).catch((error: unknown) => rethrowWithAdvice(error, request));
  // A member of an older release treats a poll as a read, and answers a local one at once.
  const poll: Client['read'] = (request, options) => client.read(request, { ...options, consistency: 'local' });
  const slices = new TimeSlices(new TimeBudget(clock, sliceMs), 'reads');
  const parts = { clock, slices, stallMs: stallMs ?? defaultClientOptions.stallMs, isClosed: () => isClosed, poll };
  const changes = new ClientChanges({ read }, parts);
  const fetchState = sharedFetches((options) => read(wholeState, options));
  return closable({
    execute: async (command: unknown, options?: ExecuteOptions) =>
      asJson(decodeReply, await client.execute(encodeCommand(command), options)),
    read: async (look, options) => {
      if (typeof look !== 'function') return decodeResult(await read(encodeQuery(look, 'look'), options)) as never;
      const text = await fetchState(options);
      return slices.run(() => selectFrom(decodeState(text), look));
    },
    watch: (selector, options) =>
      typeof selector === 'function'
        ? watchState(selector, options, changes.sourceOf(wholeState, decodeState))
        : (changes.watchQuery(encodeQuery(selector, 'selector'), options) as never),
    events: (options) => changes.events(options),
    follow: (selector, options) =>
      typeof selector === 'function'
        ? changes.follow(wholeState, (answer) => selectFrom(decodeState(answer), selector), options)
        : (changes.follow(encodeQuery(selector, 'selector'), decodeResult, options) as never),
    status: () => client.status(),
    close: (...given: []) => {
      const closed = client.close(...given);
      isClosed = true;
      return closed;
    },
  } satisfies Omit<StateClient<unknown, unknown, unknown>, keyof Closable>);
}

/** The selector owns the state that a client has fetched, and may change it or return it, so it gets no view. */
function selectFrom<Result>(state: object, look: (state: object) => Result): Result {
  const objects = new NewObjects();
  return objects.during(() => look(objects.add(state) as object));
}

function asJson(decode: (bytes: Uint8Array) => unknown, answer: Uint8Array): unknown {
  try {
    return decode(answer);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const text =
      'the reply is not JSON, so the members were opened with the option "stateMachine", not "state". Pass { bytes: true } to connect().';
    throw new ConsensusError('E_USAGE', text, 'unknown');
  }
}
