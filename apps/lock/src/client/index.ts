/**
 * A client of the lock service's HTTP API. Needs `fetch`, `AbortController` and timers, so that it runs in Node, browsers and Deno.
 *
 * @packageDocumentation
 */

// For users.
export { lockClient } from './lock-client.ts';
export type { Leadership, LockClient, LockServiceClient, TokenCheck } from './lock-client.ts';
export type { Leader } from './election-stream.ts';
export type { HeldLock } from './held-lock.ts';
export type { LockGrant } from './with-lock.ts';
export { LockClientError } from './lock-client-error.ts';
export type {
  AcquireOptions,
  CampaignOptions,
  LockClientEvent,
  LockClientOptions,
  NodeLockOptions,
  ObserveOptions,
} from './options.ts';
