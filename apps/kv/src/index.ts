/**
 * A replicated key-value store that speaks etcd's API.
 *
 * @packageDocumentation
 */

// To run a member: pass this to `runService` of `@quorate/server`.
export { kvService } from './kv-service.ts';

// To serve etcd's API in front of a replica that you open yourself.
export { startEtcdServer } from './api/etcd-server.ts';
export type { EtcdServer, EtcdServerOptions } from './api/etcd-server.ts';
export type { EtcdSettings, JwtKeys } from './api/etcd-settings.ts';
export type { EtcdServiceOptions, KvReplica } from './api/context.ts';
export type { Http2ServerName } from './grpc/grpc-server.ts';
