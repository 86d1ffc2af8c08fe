/**
 * ZooKeeper's client protocol without any I/O: the server side that a member runs, and a minimal client for tools and tests.
 *
 * @packageDocumentation
 */

// For users: serve the protocol over your own network layer.
export { zooKeeperServer } from './server.ts';
export type { ZooKeeperServer } from './server.ts';
export { defaultZooKeeperSettings } from './server-options.ts';
export type {
  ClientSocket,
  ClientSocketListener,
  SaslExchange,
  Secrets,
  ZooKeeperServerOptions,
  ZooKeeperSettings,
} from './server-options.ts';

// For authors of tools: send requests to a server.
export { connectionLoss, ProtocolClient } from './client/protocol-client.ts';
export type {
  ConnectRequest,
  ConnectResponse,
  ProtocolClientCallbacks,
  ReplyCallback,
  SessionKey,
  WatchEvent,
} from './client/protocol-client.ts';
export type { Operation } from './client/operations.ts';
export type { Result, Stat } from './client/results.ts';
export { createFlags, errorCodes, eventTypes, permissions } from '../jute/codes.ts';
export type { AclEntry, Identity } from '../jute/records.ts';
