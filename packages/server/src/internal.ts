// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { probeRoutes } from './api/built-in-routes.ts';
export { routeTable, type FoundPath } from './api/route-table.ts';
export { answeringFirst } from './cli/answering-first.ts';
export { decodeFile, notUtf8 } from './cli/decode-file.ts';
export { hedged, isFinalResponse, readyAgent } from './cli/lone-address.ts';
export { connectionFlags, fileFlag, readEndpoint } from './cli/connection-flags.ts';
export { asksForProtection, isServiceLink, refuseProtection } from './cli/protection-settings.ts';
export { sendError, sendJson, readJsonBody } from './http/bodies.ts';
export { deferSignals, endBy, onInterruption } from './offline/interruption.ts';
export { watchCertificates } from './observability/certificate-watch.ts';
export { spareMemory, stateLimit } from './service/state-memory.ts';
export { refuseRequest } from './http/refuse-request.ts';
export { protocolOptionsFlag, readProtocolOptions } from './flags/part-flags.ts';
export {
  builtInCore,
  loadProtocol,
  protocolNames,
  storageNames,
  transportNames,
  type ProtocolParts,
} from './bootstrap/load-parts.ts';
export { readRestoreMember, readCommandFlags } from './offline/command-flags.ts';
export { resolveLimits } from '@quorate/replica/internal';
export { partsProblems } from './parts/check-parts.ts';
export { PartError, checkedPart, createProtocol } from './parts/create-parts.ts';
export { fieldProblems, isFunction, isOneOf, shown, type FieldRule } from './parts/field-rules.ts';
export { importParts } from './parts/parts-file.ts';
export { servicePartsOf } from './parts/service-parts.ts';
export { readSpaceBackup, withSpaceBackup, type SpaceBackup } from './backup/read-space-backup.ts';
export { pagesOf } from './backup/space-backup.ts';
export { openSpaceBackup, restoreFrom, takeSnapshot } from './backup/node-backups.ts';
export { summarize } from './backup/space-summary.ts';
export { shardsOf } from './service/node-shards.ts';
export type { SavedSpace, SpaceImage } from '@quorate/shards/internal';
export { openSalvage } from './salvage/open-salvage.ts';
export { requestTimeoutOf } from './service/request-timeout.ts';
export { protocolRequestForm, protocolRequestOf } from './api/protocol-request.ts';
export { httpProtocolCommand, protocolCommand, type AskForProtocol } from './cli/protocol-command.ts';
export { bodyProgressBytes, timeOutStalledBodies } from './http/body-timeout.ts';
export { writableFolderAdvice } from './offline/writable-folder.ts';
export { createMetrics, gauge, isLoopback, isWildcard, prefixedGauge } from '@quorate/member/internal';
export { nearest } from '@quorate/interface';
export { certificateUser } from '@quorate/transport-tcp';
export { restoreService } from './backup/backup-commands.ts';
export { encodeBackup, snapshotChunks } from './backup/backup-format.ts';
export { flagValues } from './cli/flag-values.ts';
export { readJsonFile } from './cli/json-file.ts';
export { parseFlags } from './cli/parse-flags.ts';
export { ProgressDisplay } from './cli/progress-display.ts';
export { parseSubcommand, type Subcommand } from './cli/subcommands.ts';
export { findLeftoverSyntax, readVariables } from './cli/variables.ts';
export { firstStartFlags } from './flags/first-start-flags.ts';
export { peerUrlsOf } from './flags/url-flags.ts';
export { DelayedRejections } from './http/delayed-rejections.ts';
export { isCrossSiteRequest } from './http/http-request-filter.ts';
export { protocolState } from './observability/protocol-state.ts';
export { type CutOver, listenForCutOver, readSourceAccess, type SourceAccess } from './offline/migration-parts.ts';
export { withNewFile } from './offline/new-file.ts';
export { descriptorCounts } from './service/descriptor-counts.ts';
export { keepHangupIgnored } from './service/hangup.ts';
export { onTerminationSignal } from './service/process-events.ts';
export { processMemory } from './service/process-memory.ts';
export { runProgram } from './service/run-service.ts';
export { noteSent } from './service/garbage-collection.ts';
