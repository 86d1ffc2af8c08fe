import type { GivenOptions } from '@quorate/interface';
import type { Client, ReadOptions } from '@quorate/client';
import { nodeHost } from '@quorate/host/node';
import * as portable from '@quorate/member';
import type { Closable, Queries, QueryCalls, StateClient, StateDefinition } from '@quorate/member';
import { parseMemberUrl, peerSchemes, splitUrls, usage } from '@quorate/member/internal';
import { tcpTransport } from '@quorate/transport-tcp';
import type { TlsOptions } from '@quorate/transport-tcp';

/** The options of {@link connect}. All are optional; by default the client uses TCP and `nodeHost()`. */
export interface ConnectOptions extends GivenOptions<Partial<portable.ConnectOptions>> {
  /**
   * The TLS files for connecting: the CA that signed the members' certificates, and a client certificate if they require one.
   * Default: no TLS.
   */
  readonly tls?: TlsOptions | undefined;
}

/** The frame size limit, which exceeds the largest reply that a member can send. */
const maxFrameBytes = 64 * 1024 * 1024;

/**
 * Creates a client for the members that listen at these `clientUrl`s, given as an array or a comma-separated string. The client
 * connects in the background, and fails over to the next member if one is unreachable. The option `state` only supplies the
 * types. Throws `E_USAGE` for an invalid argument.
 *
 * @example
 * ```ts
 * await using client = connect('tcp://127.0.0.1:8001,tcp://127.0.0.1:8002', { state: counter });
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
  options?: ConnectOptions,
): StateClient<State, Command, Reply, Event>;
export function connect(urls: string | readonly string[], { tls, ...options }: ConnectOptions = {}): object {
  if (tls !== undefined && options.transport !== undefined)
    throw usage('connect: the options "tls" and "transport" cannot be used together. Configure TLS on the transport instead');
  const host = nodeHost();
  // A custom transport defines its own addresses, so they are not checked.
  const endpoints = options.transport === undefined ? tcpUrls(splitUrls(urls)) : urls;
  const transport =
    options.transport ?? tcpTransport({ listen: [], maxFrameBytes, queueBytes: maxFrameBytes, tls, crc32: host.crc32 });
  return portable.connect(endpoints, { ...options, transport, host: options.host ?? host });
}

function tcpUrls(urls: readonly string[]): readonly string[] {
  if (!Array.isArray(urls)) return urls;
  return urls.map((url: unknown) => {
    const parsed = parseMemberUrl(String(url), peerSchemes);
    if ('href' in parsed) return parsed.href;
    throw usage(`connect: the URL ${JSON.stringify(url)} ${parsed.bad}`);
  });
}
