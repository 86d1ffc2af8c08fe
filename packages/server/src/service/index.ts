/**
 * Building blocks for authors of a service, such as `quorate-kv`: the service definition, listeners, flags, logs, metrics and backups.
 * To embed a member in your own program, you need only `@quorate/server`.
 *
 * @packageDocumentation
 */

// Defining and running a service.
export { runService, runNodeService } from './run-service.ts';
export type { ServiceProcess } from './run-service.ts';
export type {
  ServiceDefinition,
  NodeServiceDefinition,
  ServiceDefaults,
  ServiceParts,
  ServiceContext,
  StateMachineContext,
  ServiceListener,
  Health,
  MemberName,
} from './service-definition.ts';
export type { MemberFlags, ClusterMember } from '../flags/member-flags.ts';

// The HTTP API of a service, and its parts for a service that has its own route table.
export { openServiceApi } from '../api/service-api.ts';
export type { ServiceApiOptions } from '../api/service-api.ts';
export { readBody, sendBody } from '../http/bodies.ts';
export { httpErrorOf } from '../http/http-error.ts';
export type { HttpError } from '../http/http-error.ts';
export { openHttpListener } from '../http/http-listener.ts';
export type { HttpLimits, HttpListener, HttpListenerOptions } from '../http/http-listener.ts';
export { MemberRoutes } from '../api/member-routes.ts';
export type { MemberRoutesOptions } from '../api/member-routes.ts';

// Listeners and HTTP.
export { openListenerPorts } from '../http/listener-ports.ts';
export type { ListenerPortOptions, ListenerPorts } from '../http/listener-ports.ts';
export { httpRequestFilter } from '../http/http-request-filter.ts';
export type { HttpRequestFilterOptions, HttpTarget } from '../http/http-request-filter.ts';
export type { HttpRequest, HttpResponse } from '../http/http-messages.ts';
export { loadTransport } from '../bootstrap/load-parts.ts';
export type { TransportOptions } from '../bootstrap/load-parts.ts';
export type { Parts, ProtocolContext, StorageContext, TransportContext } from '../parts/parts.ts';

// Logs, metrics and the status page.
export type { Logger, LogFields, LogLevel } from '../observability/logger.ts';
export type { Metrics, Counter, Histogram, MetricLabels, MetricSample } from '@quorate/member/internal';
export { statusPageFiles } from '../observability/status-page-files.ts';
export { clusterStatus } from '../observability/cluster-status.ts';
export type { ClusterStatus } from '../observability/cluster-status.ts';

// Flags and command lines.
export type { FlagDefinition, FlagKind, FlagValue } from '../cli/flag-table.ts';
export type { GivenFlag } from '../cli/parse-flags.ts';
export type { FlagValues } from '../cli/flag-values.ts';
export type { Problem } from '../cli/problem.ts';

// Configuration files.
export type { SettingsImporter, ImportInput, ImportedSettings, ImportedValue } from '../cli/settings-importer.ts';
export { readTextFile } from '../cli/text-file.ts';
export type { TextFile, TextFileOptions } from '../cli/text-file.ts';

// The memory of the process.
export type { ProcessMemory } from './process-memory.ts';

// Backups.
export type { BackupDefinition, BackupFacts, LoadedBackup, RestorePlan } from '../backup/backup-definition.ts';
export { openBackup, sendBackup } from '../backup/backup-stream.ts';
export type { BackupOptions, BackupStream } from '../backup/backup-stream.ts';
export { httpBackupDownload } from '../backup/http-download.ts';
export type { HttpBackupOptions } from '../backup/http-download.ts';
export type { BackupFormat, BackupInfo } from '../backup/backup-format.ts';

// Subcommands that run instead of a member, such as a migration.
export type { OfflineCommand } from '../offline/run-command.ts';
export { CommandError } from '../offline/command-error.ts';
export type { Seed } from '../offline/seed-directory.ts';
