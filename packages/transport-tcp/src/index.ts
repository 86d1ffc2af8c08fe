/**
 * A transport over TCP: frames with checksums, three lanes, bounded queues, one link per peer.
 *
 * @packageDocumentation
 */

// For users.
export { tcpTransport } from './tcp-transport.ts';
export type { TcpOptions, TcpTransport } from './tcp-transport.ts';
export { tlsFetch } from './tls/tls-fetch.ts';
export type { TlsOptions } from './tls/tls-options.ts';

// For implementers of transports over other byte streams, and of other listeners with TLS.
export { acceptTls } from './tls/accept-tls.ts';
export type { AcceptTlsOptions } from './tls/accept-tls.ts';
export { Certificates } from './tls/certificates.ts';
export { certificateUser } from './tls/peer-certificate.ts';
