import { ConsensusError } from '@quorate/interface';
import type { GivenOptions } from '@quorate/interface';
import { linkTransport, resolveLinkOptions, type LinkOptions, type LinkTransport } from '@quorate/links';
import type { Network } from './network.ts';
import { nodeNetwork } from './node-network.ts';
import { tcpBinding } from './tcp-binding.ts';
import { Certificates } from './tls/certificates.ts';
import type { TlsOptions } from './tls/tls-options.ts';

/** The options of a TCP transport. */
export interface TcpOptions extends LinkOptions {
  /** Encrypts all connections. For mutual TLS between members, set `certFile`, `keyFile` and `trustedCaFile`. Default: no TLS. */
  readonly tls?: TlsOptions | undefined;
}

/** A transport over TCP. Within a lane, frames arrive in order and without loss until the link ends. */
export type TcpTransport = LinkTransport;

/**
 * Creates a TCP transport. A member passes its peer URL in `listen`; a native client omits `listen`. No port or connection is
 * opened before `start`, which is also where a port that cannot be opened is reported.
 *
 * Throws `E_USAGE` (outcome `not-applied`) if an option is out of range, and `E_TLS` if a file in `tls` cannot be used.
 *
 * @example
 * ```ts
 * const transport = tcpTransport({ listen: ['tcp://127.0.0.1:2380'] });
 * ```
 */
export function tcpTransport(options: GivenOptions<Partial<TcpOptions>> = {}): TcpTransport {
  const tls = options?.tls ?? undefined;
  const resolved = resolveLinkOptions(typeof options === 'object' ? withoutTls({ ...options }) : options, binding);
  if (tls === undefined) return tcpTransportOn(nodeNetwork(undefined, resolved.crc32), resolved);
  const certificates = new Certificates(tls);
  const { listen, connectTimeoutMs: handshakeMs, maxInbound: maxHandshakes } = resolved;
  if (listen.length > 0 && certificates.files.certFile === undefined)
    throw new ConsensusError('E_USAGE', 'a listener with TLS has no certificate. Set certFile and keyFile.', 'not-applied');
  return tcpTransportOn(nodeNetwork({ certificates, handshakeMs, maxHandshakes }, resolved.crc32), resolved, certificates);
}

const binding = { name: 'tcpTransport', maxFrameBytes: 1_073_741_824 };

function withoutTls({ tls: _tls, ...options }: GivenOptions<Partial<TcpOptions>>): GivenOptions<Partial<LinkOptions>> {
  return options;
}

/** Creates the transport over any {@link Network}. */
export function tcpTransportOn(
  network: Network,
  given: GivenOptions<Partial<LinkOptions>>,
  certificates?: Certificates,
): TcpTransport {
  const options = resolveLinkOptions(given, binding);
  return Object.assign(linkTransport(tcpBinding(network, options), options), {
    exposure: {
      listen: options.listen,
      isAuthenticated: certificates?.files.trustedCaFile !== undefined,
      ...(certificates && { listCertificates: () => certificates.current().validities }),
    },
  });
}
