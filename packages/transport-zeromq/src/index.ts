/**
 * A transport over ZeroMQ: frames batched into checksummed messages, loss detection, three lanes, bounded queues and one link per
 * peer.
 *
 * @packageDocumentation
 */

// For users.
export type { CurveOptions } from './sockets/curve-keys.ts';
export { zeromqTransport } from './zeromq-transport.ts';
export type { ZeromqOptions, ZeromqTransport } from './zeromq-transport.ts';
