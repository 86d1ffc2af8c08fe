/**
 * A replicated key-value store that speaks etcd's API.
 *
 * @packageDocumentation
 */

// For users: the service for `runService` of `@quorate/server`.
export { kvService } from './kv-service.ts';

// For implementers of other programs that offer etcd's port in front of their replica.
export { openEtcdDoor } from './etcd/etcd-door.ts';
export type { EtcdDoor, EtcdDoorOptions } from './etcd/etcd-door.ts';
export type { EtcdServiceOptions } from './etcd/etcd-service.ts';
export type { Http2ServerName } from './grpc/grpc-server.ts';
export type { KvReplica } from './etcd/kv-replica.ts';
export { publishMember } from './etcd/member-publisher.ts';
export type { MemberPublisherOptions } from './etcd/member-publisher.ts';
export type { EtcdSettings } from './etcd/etcd-settings.ts';
export type { JwtKeys } from './credentials/jwt.ts';
