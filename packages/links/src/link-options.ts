import { ConsensusError, resolveOptions } from '@quorate/interface';
import type { GivenOptions, Crc32 } from '@quorate/interface';
import { defaultSchemes, parseAddress, urlForms } from './tcp-address.ts';

/** The options of a transport that is built on links. */
export interface LinkOptions {
  /**
   * Addresses at which the transport listens, as `tcp://host:port` or with another scheme of its binding; for port 0 the system
   * chooses one. Empty: the transport only dials.
   */
  readonly listen: readonly string[];
  /**
   * The size of a link's send queue, in bytes, above which the link is closed with `E_OVERFLOW`. Default 32 MiB. It must exceed
   * both the core's replication window per peer and the largest frame, or healthy links are closed. A larger limit costs memory
   * while a peer is slow.
   */
  readonly queueBytes: number;
  /**
   * The largest payload of a frame in bytes, in both directions. Default 4 MiB: room for a request of 2 MiB, or a snapshot chunk of 1 MiB,
   * with its overhead.
   */
  readonly maxFrameBytes: number;
  /** The timeout for connecting plus the handshake, in milliseconds. Default 5 000; 1 000 to 30 000 is sensible. */
  readonly connectTimeoutMs: number;
  /**
   * The idle timeout in milliseconds: a link that receives nothing for this long is closed with `E_IDLE`. An idle link sends a
   * ping every third of this time. Default 5 000. It must exceed the longest event loop stall of a healthy member. A longer
   * timeout delays the detection of a one-way network failure.
   */
  readonly idleMs: number;
  /**
   * The initial reconnect backoff in milliseconds. It doubles after each failure up to `reconnectMaxMs`, with jitter. Default 50.
   */
  readonly reconnectMinMs: number;
  /** The maximum reconnect backoff in milliseconds. Default 1 000. */
  readonly reconnectMaxMs: number;
  /** The maximum number of inbound connections. Above it, the oldest one that is not admitted yet is closed. Default 1 024. */
  readonly maxInbound: number;
  /** Computes the CRC-32 of frames, such as `nodeHost().crc32`. Default: that of `node:zlib`. */
  readonly crc32?: Crc32 | undefined;
}

/** The defaults of {@link LinkOptions}. */
export const defaultLinkOptions: LinkOptions = {
  listen: [],
  queueBytes: 32 * 1_048_576,
  maxFrameBytes: 4 * 1_048_576,
  connectTimeoutMs: 5_000,
  idleMs: 5_000,
  reconnectMinMs: 50,
  reconnectMaxMs: 1_000,
  maxInbound: 1_024,
};

/**
 * Fills in the defaults and validates the options. Throws a `ConsensusError` (`E_USAGE`) that lists every problem. `binding`
 * gives the function name to use in that error, the largest frame that the wire format allows, and the binding's `schemes`.
 */
export function resolveLinkOptions(
  options: GivenOptions<Partial<LinkOptions>>,
  binding: { readonly name: string; readonly maxFrameBytes: number; readonly schemes?: readonly string[] | undefined },
): LinkOptions {
  const { schemes = defaultSchemes } = binding;
  const time = { wholeFrom: 1, upTo: 3_600_000 };
  return resolveOptions<LinkOptions>(
    {
      of: binding.name,
      defaults: { ...defaultLinkOptions, crc32: undefined },
      rules: {
        listen: {
          words: `a list of ${urlForms(schemes)} or ${schemes[0]}://[address]:port`,
          accepts: (value) => areUrls(value, schemes),
        },
        queueBytes: { wholeFrom: 1_024, upTo: 2 ** 40 },
        maxFrameBytes: { wholeFrom: 1_024, upTo: binding.maxFrameBytes },
        connectTimeoutMs: time,
        idleMs: { wholeFrom: 4, upTo: time.upTo },
        reconnectMinMs: time,
        reconnectMaxMs: time,
        maxInbound: { wholeFrom: 1, upTo: 1_000_000 },
        crc32: { type: 'function' },
      },
      contradictions,
      error: (text) => new ConsensusError('E_USAGE', text, 'not-applied'),
    },
    options,
  );
}

function areUrls(value: unknown, schemes: readonly string[]): boolean {
  return Array.isArray(value) && value.every((url) => typeof url === 'string' && parseAddress(url, schemes) !== undefined);
}

function contradictions({ queueBytes, maxFrameBytes, reconnectMinMs, reconnectMaxMs }: LinkOptions): readonly string[] {
  const problems: string[] = [];
  if (queueBytes < maxFrameBytes)
    problems.push(`queueBytes must be at least maxFrameBytes (${maxFrameBytes}), but is ${queueBytes}`);
  if (reconnectMaxMs < reconnectMinMs)
    problems.push(`reconnectMaxMs must be at least reconnectMinMs (${reconnectMinMs}), but is ${reconnectMaxMs}`);
  return problems;
}
