import { ConsensusError, resolveOptions } from '@quorate/interface';
import type { GivenOptions, Host, MessageCodec, OptionTable, Transport } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';

/** The options of {@link createClient}. */
export interface ClientOptions {
  /**
   * The URLs at which members serve native clients (`--listen-native-urls`), such as `tcp://127.0.0.1:2378`. At least one is
   * required, and they are tried in order.
   */
  readonly endpoints: readonly string[];
  /** The transport. The client starts and closes it, so do not share it. */
  readonly transport: Transport;
  readonly host: Pick<Host, 'monotonicMs' | 'random' | 'endOfTurn' | 'at' | 'detach'>;
  readonly codec: MessageCodec<RuntimeMessage>;
  /**
   * The expected cluster id; members of other clusters are refused with `E_CLUSTER_ID`. Default: the id of the first member that
   * responds.
   */
  readonly clusterId?: string;
  /**
   * The user to log in as, with `password`, on every new link. Calls fail with `E_UNAUTHENTICATED` if the login is refused. Use
   * TLS, because the credentials are otherwise sent in clear text. Default: no login.
   */
  readonly user?: string;
  readonly password?: string;
  /** A token to log in with, instead of `user` and `password`. Default: none. */
  readonly token?: string;
  /**
   * If true, commands run in a replicated session, so that each is retried until its deadline and applied at most once. False
   * saves one log entry at the start, but a lost link then leaves the outcome of commands unknown. Default: true.
   */
  readonly sessions?: boolean;
  /** The default timeout of `execute` and `read`, in milliseconds. Sensible values are 100 to 60 000. Default: 5000. */
  readonly timeoutMs?: number;
  /**
   * How long to wait for a connection before trying the next endpoint, in milliseconds. While there are untried endpoints, the
   * client waits only a quarter of it, or twice as long as its last connection took. Sensible values are 50 to 30 000. Default: 1000.
   */
  readonly dialTimeoutMs?: number;
  /**
   * How long pending operations may go without any response before the client tries another endpoint, in milliseconds. The time
   * starts anew while a slow link carries requests or responses. Keep it above the election timeout. Default: 2000.
   */
  readonly stallMs?: number;
  /**
   * The maximum number of commands that are sent and not answered, and separately of reads. Further ones are queued. Default:
   * 1024.
   */
  readonly maxInFlight?: number;
  /**
   * The maximum size of the commands in flight, and separately of the reads. Keep it below the transport's queue limit per link.
   * Default: 4 MiB.
   */
  readonly maxInFlightBytes?: number;
  /**
   * The maximum number of operations that are in flight or queued. Beyond it, calls fail with `E_OVERLOADED`. Default: 16 384.
   */
  readonly maxPending?: number;
  /**
   * The maximum size of all operations that are in flight or queued. Beyond it, calls fail with `E_OVERLOADED`, and a single
   * larger command fails with `E_TOO_LARGE`. Default: 32 MiB.
   */
  readonly maxPendingBytes?: number;
}

/** The options with all defaults filled in. */
export type ResolvedClientOptions = Required<ClientOptions>;

type WithoutDefault = 'endpoints' | 'transport' | 'host' | 'codec' | 'user' | 'password' | 'token';

/** The defaults of {@link ClientOptions}. */
export const defaultClientOptions: Omit<ResolvedClientOptions, WithoutDefault> = Object.freeze({
  clusterId: '',
  sessions: true,
  timeoutMs: 5000,
  dialTimeoutMs: 1000,
  stallMs: 2000,
  maxInFlight: 1024,
  maxInFlightBytes: 4 * 1024 * 1024,
  maxPending: 16_384,
  maxPendingBytes: 32 * 1024 * 1024,
});

/** Fills in the defaults and validates the options. Throws an `E_USAGE` error that lists every problem. */
export function resolveClientOptions(options: GivenOptions<ClientOptions>): ResolvedClientOptions {
  return resolveOptions(table, options);
}

const count = { wholeFrom: 1 };

const table: OptionTable<ResolvedClientOptions> = {
  of: 'createClient',
  defaults: { ...defaultClientOptions, user: '', password: '', token: '' },
  rules: {
    endpoints: {
      words: 'one or more distinct URLs of native listeners, such as tcp://127.0.0.1:2378',
      accepts: (urls) => Array.isArray(urls) && urls.length > 0 && urls.every(isEndpoint) && new Set(urls).size === urls.length,
    },
    transport: { having: ['start', 'close'] },
    host: { having: ['monotonicMs', 'random', 'endOfTurn', 'at'] },
    codec: { having: ['encode', 'decode'] },
    clusterId: { type: 'string' },
    user: { type: 'string' },
    password: { type: 'string' },
    token: { type: 'string' },
    sessions: { oneOf: [true, false] },
    timeoutMs: count,
    dialTimeoutMs: count,
    stallMs: count,
    maxInFlight: count,
    maxInFlightBytes: count,
    maxPending: count,
    maxPendingBytes: count,
  },
  contradictions: ({ user, password, token }) => [
    ...(user !== '' && token !== '' ? ['the options "user" and "token" cannot be used together'] : []),
    ...(user === '' && password !== '' ? ['the option "password" requires the option "user"'] : []),
    // The length is checked here and not by a rule, because a rule's message would print the secret.
    ...([user, password, token].some(({ length }) => length > 16_384)
      ? ['the options "user", "password" and "token" must not be longer than 16384 characters']
      : []),
  ],
  error: (text) => new ConsensusError('E_USAGE', text, 'not-applied'),
};

// Address forms differ between transports, so this checks only for a scheme, an address and, if there is one, a valid port.
function isEndpoint(url: unknown): boolean {
  if (typeof url !== 'string') return false;
  const address = /^[a-z][a-z0-9+.-]*:\/\/([^\s/]+)$/u.exec(url)?.[1];
  if (address === undefined) return false;
  const port = /:([^:\]]*)$/u.exec(address)?.[1];
  return port === undefined || (/^\d{1,5}$/u.test(port) && Number(port) >= 1 && Number(port) <= 65_535);
}
