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
export { readBody, readJsonBody, sendBody } from '../http/bodies.ts';
export { httpErrorOf } from '../http/http-error.ts';
export type { HttpError } from '../http/http-error.ts';
export { openHttpListener } from '../http/http-listener.ts';
export type { HttpLimits, HttpListener, HttpListenerOptions } from '../http/http-listener.ts';
export { MemberRoutes } from '../api/member-routes.ts';
export type { MemberRoutesOptions } from '../api/member-routes.ts';

// Listeners and HTTP.
export { openListenerPorts } from '../http/listener-ports.ts';
export type { ListenerPortOptions, ListenerPorts } from '../http/listener-ports.ts';
export { httpRequestFilter, isCrossSiteRequest } from '../http/http-request-filter.ts';
export type { HttpRequestFilterOptions, HttpTarget } from '../http/http-request-filter.ts';
export type { HttpRequest, HttpResponse } from '../http/http-messages.ts';
export { DelayedRejections } from '../http/delayed-rejections.ts';
export { certificateUser } from '@quorate/transport-tcp';
export { loadTransport } from '../bootstrap/load-parts.ts';
export type { TransportOptions } from '../bootstrap/load-parts.ts';
export type { Parts, ProtocolContext, StorageContext, TransportContext } from '../parts/parts.ts';
export { peerUrlsOf } from '../flags/url-flags.ts';

// Logs, metrics and the status page.
export { createLogger } from '../observability/logger.ts';
export type { Logger, LoggerOptions, LogFields, LogLevel } from '../observability/logger.ts';
export { createMetrics } from '@quorate/member/assembly';
export type { Metrics, Counter, Histogram, MetricLabels, MetricSample } from '@quorate/member/assembly';
export { statusPageFiles } from '../observability/status-page-files.ts';
export { clusterStatus } from '../observability/cluster-status.ts';
export type { ClusterStatus } from '../observability/cluster-status.ts';
export { peerProgress, protocolState } from '../observability/protocol-state.ts';

// Flags and command lines.
export type { FlagDefinition, FlagKind, FlagValue } from '../cli/flag-table.ts';
export { parseFlags } from '../cli/parse-flags.ts';
export type { FlagSources, GivenFlag, GivenFlags } from '../cli/parse-flags.ts';
export { flagValues } from '../cli/flag-values.ts';
export type { FlagValues } from '../cli/flag-values.ts';
export { flagHelp } from '../cli/flag-help.ts';
export type { HelpTexts } from '../cli/flag-help.ts';
export { firstStartFlags } from '../flags/first-start-flags.ts';
export type { ResolvedFlags } from '../flags/resolve-flags.ts';
export type { Problem } from '../cli/problem.ts';
export { nearest } from '@quorate/interface/internal';
export { parseSubcommand } from '../cli/subcommands.ts';
export type { Subcommand, SubcommandLine, SubcommandProgram } from '../cli/subcommands.ts';
export { ProgressDisplay } from '../cli/progress-display.ts';
export type { ProgressDisplayOptions } from '../cli/progress-display.ts';

// Configuration files and environment variables.
export type { SettingsImporter, ImportInput, ImportedSettings, ImportedValue } from '../cli/settings-importer.ts';
export { readTextFile } from '../cli/text-file.ts';
export type { TextFile, TextFileOptions } from '../cli/text-file.ts';
export { readJsonFile } from '../cli/json-file.ts';
export type { JsonFile } from '../cli/json-file.ts';
export { readVariables, findLeftoverSyntax } from '../cli/variables.ts';
export type { Variable } from '../cli/variables.ts';

// Signals and resource limits of the process.
export { onTerminationSignal } from './process-events.ts';
export { keepHangupIgnored } from './hangup.ts';
export { processMemory } from './process-memory.ts';
export type { ProcessMemory } from './process-memory.ts';
export { descriptorCounts } from './descriptor-counts.ts';

// Backups.
export type { BackupDefinition, BackupFacts, LoadedBackup, RestorePlan } from '../backup/backup-definition.ts';
export { openBackup, sendBackup } from '../backup/backup-stream.ts';
export type { BackupOptions, BackupStream } from '../backup/backup-stream.ts';
export { httpBackupDownload } from '../backup/http-download.ts';
export type { HttpBackupOptions } from '../backup/http-download.ts';
export { encodeBackup, snapshotChunks } from '../backup/backup-format.ts';
export type { BackupFormat, BackupInfo } from '../backup/backup-format.ts';
export { restoreService } from '../backup/backup-commands.ts';

// Subcommands that run instead of a member, such as a migration.
export { runProgram } from './run-service.ts';
export type { OfflineCommand } from '../offline/run-command.ts';
export { CommandError, orThrow } from '../offline/command-error.ts';
export { readCommandFlags, readRestoreFlags } from '../offline/command-flags.ts';
export { examineDirectory } from '../offline/examine-directory.ts';
export type { ExaminedDirectory } from '../offline/examine-directory.ts';
export { seedDirectory, checkRestoreTarget } from '../offline/seed-directory.ts';
export type { Seed } from '../offline/seed-directory.ts';
export { withNewFile } from '../offline/new-file.ts';
export { listenForCutOver, readSourceAccess } from '../offline/migration-parts.ts';
export type { CutOver, SourceAccess } from '../offline/migration-parts.ts';
