import { ConsensusError, resolveOptions } from '@quorate/interface';
import type { Crc32 } from '@quorate/interface';
import { parseTcpUrl } from './tcp-address.ts';

/** The options of a transport that is built on links. */
export interface LinkOptions {
  /** Addresses at which the transport listens, as `tcp://host:port`; for port 0 the system chooses one. Empty: the transport only dials. */
  readonly listen: readonly string[];
  /**
   * The queued bytes above which a link ends with `E_OVERFLOW`. Default 32 MiB. It must be larger than the core's window per peer and than
   * the largest frame, or healthy links end; a larger limit costs memory while a peer is slow.
   */
  readonly queueBytes: number;
  /**
   * The largest payload of a frame in bytes, in both directions. Default 4 MiB: room for a request of 2 MiB, or a snapshot chunk of 1 MiB,
   * with its overhead.
   */
  readonly maxFrameBytes: number;
  /** The time from dialling or accepting a connection until the link is up, in milliseconds. Default 5 000; 1 000 to 30 000 is sensible. */
  readonly connectTimeoutMs: number;
  /**
   * The silence after which a link ends, in milliseconds; an idle link is pinged three times as often. Default 5 000. It must be longer
   * than the longest pause of a healthy member's event loop, or links end without need. The longer it is, the later a network that loses
   * all frames of one direction is noticed.
   */
  readonly idleMs: number;
  /** The pause after the first failed attempt to dial, in milliseconds; it doubles up to `reconnectMaxMs`, with jitter. Default 50. */
  readonly reconnectMinMs: number;
  /** The longest pause between two attempts to dial, in milliseconds. Default 1 000. */
  readonly reconnectMaxMs: number;
  /** The largest number of accepted connections. Beyond it the oldest one that is not admitted yet is closed. Default 1 024. */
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
 * Fills in the defaults. Throws a ConsensusError `E_USAGE` that names every problem. `binding`: the public function that takes the options,
 * and the largest frame of its format.
 */
export function resolveLinkOptions(
  options: Partial<LinkOptions>,
  binding: { readonly name: string; readonly maxFrameBytes: number },
): LinkOptions {
  const time = { wholeFrom: 1, upTo: 3_600_000 };
  return resolveOptions<LinkOptions>(
    {
      of: binding.name,
      defaults: { ...defaultLinkOptions, crc32: undefined },
      rules: {
        listen: { words: 'a list of tcp://host:port or tcp://[address]:port', accepts: areUrls },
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

function areUrls(value: unknown): boolean {
  return Array.isArray(value) && value.every((url) => typeof url === 'string' && parseTcpUrl(url) !== undefined);
}

function contradictions({ queueBytes, maxFrameBytes, reconnectMinMs, reconnectMaxMs }: LinkOptions): readonly string[] {
  const problems: string[] = [];
  if (queueBytes < maxFrameBytes)
    problems.push(`queueBytes is ${queueBytes} (allowed: at least maxFrameBytes, ${maxFrameBytes})`);
  if (reconnectMaxMs < reconnectMinMs)
    problems.push(`reconnectMaxMs is ${reconnectMaxMs} (allowed: at least reconnectMinMs, ${reconnectMinMs})`);
  return problems;
}
