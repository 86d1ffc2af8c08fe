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
export { defineState, versionOf } from '@quorate/member';
export type { ExecuteOptions, Leadership, LeaderTask, LoggedEvent, Output, StopSignalOptions } from '@quorate/member';
export type { CommandOf, EventOf, Handlers, Queries, QueryStamp, Stamp } from '@quorate/member';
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
export { runService } from './service/run-service.ts';
export type { ServiceProcess } from './service/run-service.ts';

// For service authors. `@quorate/server/service` has these too, and more.
export type {
  ServiceDefinition,
  ServiceDefaults,
  ServiceContext,
  StateMachineContext,
  Health,
  MemberName,
} from './service/service-definition.ts';
export type { MemberFlags, ClusterMember } from './flags/member-flags.ts';
export { loadTransport } from './bootstrap/load-parts.ts';
export type { TransportOptions } from './bootstrap/load-parts.ts';
export { peerUrlsOf } from './flags/url-flags.ts';
export { createLogger } from './observability/logger.ts';
export type { Logger, LoggerOptions, LogFields, LogLevel } from './observability/logger.ts';
export { createMetrics } from '@quorate/member/assembly';
export type { Metrics, Counter, Histogram, MetricLabels, MetricSample } from '@quorate/member/assembly';
export { statusPageFiles } from './observability/status-page-files.ts';
export { peerProgress, protocolState } from './observability/protocol-state.ts';
export type { FlagDefinition, FlagKind, FlagValue } from './cli/flag-table.ts';
export { parseFlags } from './cli/parse-flags.ts';
export type { FlagSources, GivenFlag, GivenFlags } from './cli/parse-flags.ts';
export { flagValues } from './cli/flag-values.ts';
export type { FlagValues } from './cli/flag-values.ts';
export { flagHelp } from './cli/flag-help.ts';
export type { HelpTexts } from './cli/flag-help.ts';
export type { ResolvedFlags } from './flags/resolve-flags.ts';
export type { Problem } from './cli/problem.ts';
export { nearest } from '@quorate/interface/internal';
export { readJsonFile } from './cli/json-file.ts';
export type { JsonFile } from './cli/json-file.ts';
export { keepHangupIgnored } from './service/hangup.ts';
export { runProgram } from './service/run-service.ts';
export type { OfflineCommand } from './offline/run-command.ts';
export { CommandError, orThrow } from './offline/command-error.ts';
export { readCommandFlags, readRestoreFlags } from './offline/command-flags.ts';
export { examineDirectory } from './offline/examine-directory.ts';
export type { ExaminedDirectory } from './offline/examine-directory.ts';
export { seedDirectory } from './offline/seed-directory.ts';
export type { Seed } from './offline/seed-directory.ts';
export { withNewFile } from './offline/new-file.ts';
export { listenForCutOver, readSourceAccess } from './offline/migration-parts.ts';
export type { CutOver, SourceAccess } from './offline/migration-parts.ts';

// Deprecated aliases.
export { firstFlags, HeldRefusals, httpFront, onEndingSignal, openDoorPorts, seedRefusal } from './deprecated.ts';
export type { Door, DoorPortOptions, DoorPorts, HttpAsked, HttpFrontOptions } from './deprecated.ts';
