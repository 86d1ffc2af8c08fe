/**
 * Connection management shared by the network transports: dialling with backoff, the admission handshake, one link per peer,
 * bounded send queues with three lanes, and timeouts. A transport is this package plus a {@link Binding} to its network.
 *
 * @packageDocumentation
 */

// For users of a transport that is built on this package.
export type { LinkOptions } from './link-options.ts';
export type { LinkTransport } from './link-transport.ts';

// For implementers of transports.
export type { Binding, ConnectionAcceptor, Listener, Wire } from './binding.ts';
export type { Connection } from './connection.ts';
export { frameKinds, maxHelloBytes, placeholderPayload } from './frame-kinds.ts';
export type { FrameKind } from './frame-kinds.ts';
export { frameSizeProblem } from './frame-size.ts';
export { LaneQueues } from './lane-queues.ts';
export type { QueuedFrame } from './lane-queues.ts';
export type { LinkHost } from './link-host.ts';
export { defaultLinkOptions, resolveLinkOptions } from './link-options.ts';
export { linkTransport } from './link-transport.ts';
export { listenFailure } from './listen-failure.ts';
export { openPorts } from './open-ports.ts';
export type { PortOpener, PortUser } from './open-ports.ts';
export { readU32, writeU32 } from './little-endian.ts';
export { resolveWith } from './resolve-with.ts';
export type { Lookup } from './resolve-with.ts';
export { formatTcpUrl, parseTcpUrl } from './tcp-address.ts';
export type { TcpAddress } from './tcp-address.ts';
export { createWarningLog } from './warning-log.ts';
export type { WarningLog } from './warning-log.ts';
