/**
 * Runs a cluster member ({@link openMember}) or a node with many groups ({@link openNode}) inside your own program, connects a client to
 * members ({@link connect}), or runs a service as a command ({@link runService}). The building blocks for writing a service are in
 * `@quorate/server/service`.
 *
 * @packageDocumentation
 */

// Embedding a member or a client in your own program.
export { openMember } from './embed/open-member.ts';
export { ConsensusError } from '@quorate/interface';
export type { Member, MemberOf, StateMember } from './embed/open-member.ts';
export type { MemberOptions, StateDefinition, StateMemberOptions, WithParts } from './embed/member-options.ts';
export type { Parts } from './parts/parts.ts';
export { defineState, versionOf, withInput } from '@quorate/member';
export type { ExecuteOptions, Leadership, LeaderTask, LoggedEvent, Output, StopSignalOptions } from '@quorate/member';
export type { EventOptions, Followed, SubscribeOptions, Subscription } from '@quorate/member';
export type { CommandOf, EventOf, Queries, QueryStamp, Stamp } from '@quorate/member';
export type { MemberContact, PeerStatus, SnapshotInfo } from '@quorate/member';
export { tuneHeap } from './embed/tune-heap.ts';
export { connect } from './embed/connect.ts';
export type { ConnectOptions } from './embed/connect.ts';
export type { QueryMethods, StateClient, WatchOptions } from '@quorate/member';
export { importState, inspectBackup, restoreBackup, verifyBackup } from './backup/embedded-backups.ts';
export type { RestoredMember, VerifiedBackup } from './backup/embedded-backups.ts';
export type { BackupInfo } from './backup/backup-format.ts';
export type { BackupOptions } from './backup/backup-stream.ts';
export { salvageSpaces } from './salvage/salvage-spaces.ts';
export type { SalvageOptions } from './salvage/salvage-spaces.ts';
export type { SalvageReport } from '@quorate/shards/internal';
export { tlsFetch } from '@quorate/transport-tcp';
export type { TlsOptions } from '@quorate/transport-tcp';
export type { CurveOptions } from './flags/member-flags.ts';
export { nodeHost } from '@quorate/host/node';
export type { NodeHost } from '@quorate/host/node';

// Embedding a node, which runs many groups.
export { openNode } from './embed/open-node.ts';
export type { GroupNode, NodeOptions } from './embed/open-node.ts';
export type { SpaceBackupOptions, SpaceRestoreOptions } from './backup/node-backups.ts';
export type { BackupSpace } from './backup/space-summary.ts';
export type { Group, Machines, Placement, StateGroup } from '@quorate/groups';
export type { ByteRecordKind, RecordKind, RecordKinds, Space, Step } from '@quorate/shards';

// Running a service as a command.
export { runService } from './embed/run-service.ts';
export type { ServiceProcess } from './service/run-service.ts';
