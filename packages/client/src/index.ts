/**
 * The client for a Quorate cluster's native protocol, with replicated sessions, retries, deadlines and failover. It does no I/O
 * itself, and runs over any transport. Start with {@link createClient}.
 *
 * @packageDocumentation
 */

// For users.
export { createClient } from './client.ts';
export { ConsensusError } from '@quorate/interface';
export type { CallOptions, CancelSignal, Client, ExecuteOptions, ReadOptions } from './client.ts';
export type { ClientStatus } from './client-status.ts';
export type { Done } from './operation.ts';
export { defaultClientOptions } from './options.ts';
export type { ClientOptions } from './options.ts';
