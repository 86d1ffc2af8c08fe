import type { GivenOptions } from '@quorate/interface';
import { linkTransport, resolveLinkOptions, type LinkOptions, type LinkTransport } from '@quorate/links';
import { maxMessageBytes } from './message-filler.ts';
import type { Network } from './network.ts';
import { CurveKeys, type CurveOptions } from './sockets/curve-keys.ts';
import { warnInWorker } from './sockets/warn-in-worker.ts';
import { zmqSockets } from './sockets/zmq-sockets.ts';
import { ZeromqBinding } from './zeromq-binding.ts';

/** The options of a ZeroMQ transport. */
export interface ZeromqOptions extends LinkOptions {
  /**
   * The idle timeout in milliseconds: a link that receives no message for this long is closed. An idle link sends a ping every
   * third of this time. Default 5 000. It must exceed the longest event loop stall of a healthy member. It must also exceed the
   * transfer time of the largest frame, because only complete messages count. A longer timeout delays the detection of a one-way
   * network failure.
   */
  readonly idleMs: number;
  /** Encrypts all connections with CURVE, and refuses every peer whose key is not listed. Default: no CURVE. */
  readonly curve?: CurveOptions | undefined;
  /**
   * Turns off the warning in a worker thread. If that thread throws or is terminated before `close` has completed, the native addon aborts
   * the whole process. Default false.
   */
  readonly allowWorker?: boolean;
}

/** A transport over ZeroMQ. Within a lane, frames arrive in order and without loss until the link ends. */
export type ZeromqTransport = LinkTransport;

/**
 * Creates a ZeroMQ transport. A member passes its peer URL in `listen`; a native client omits `listen`. No port or connection is
 * opened before `start`, which is also where a port that cannot be opened is reported.
 *
 * Throws `E_USAGE` (outcome `not-applied`) if an option is out of range, and `E_CURVE` if a file in `curve` cannot be used.
 *
 * @example
 * ```ts
 * const transport = zeromqTransport({ listen: ['tcp://127.0.0.1:2380'] });
 * ```
 */
export function zeromqTransport(options: GivenOptions<Partial<ZeromqOptions>> = {}): ZeromqTransport {
  if (options?.allowWorker !== true) warnInWorker();
  const curve = options?.curve ?? undefined;
  const keys = curve === undefined ? undefined : new CurveKeys(curve);
  return zeromqTransportOn(
    ({ maxFrameBytes, connectTimeoutMs, crc32 }) =>
      zmqSockets({ messageBytes: maxMessageBytes(maxFrameBytes), handshakeMs: connectTimeoutMs, keys }, crc32),
    typeof options === 'object' ? linkOptionsOf({ ...options }) : options,
    keys !== undefined,
  );
}

function linkOptionsOf({
  curve: _curve,
  allowWorker: _allowWorker,
  ...options
}: GivenOptions<Partial<ZeromqOptions>>): GivenOptions<Partial<LinkOptions>> {
  return options;
}

/** Creates the transport over any {@link Network}, which may depend on the options. */
export function zeromqTransportOn(
  networkFor: (options: ZeromqOptions) => Network,
  given: GivenOptions<Partial<LinkOptions>>,
  isAuthenticated = false,
): ZeromqTransport {
  // Positions are compared modulo 2^32, so a message must stay below 2^31 bytes. With this limit, even three frames of the
  // maximum size do.
  const options = resolveLinkOptions(given, { name: 'zeromqTransport', maxFrameBytes: 268_435_456 });
  const transport = linkTransport(new ZeromqBinding(networkFor(options), options), options);
  return Object.assign(transport, { exposure: { listen: options.listen, isAuthenticated } });
}
