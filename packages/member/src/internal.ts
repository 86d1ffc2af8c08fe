// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { closeTimeoutMs } from './options/close-timeout.ts';
export { certificateSamples, diskSamples, memorySamples } from './resource-samples.ts';
export { memberSamples } from './member-samples.ts';
export { withRepairAdvice } from './repair/repair-options.ts';
export { changeSamples, repairSamples } from './repair/repair-samples.ts';
export type { SelfRepair } from './repair/self-repair.ts';
export { defaultHealAfterMs, MemberStart, type StartOptions } from './bootstrap/member-start.ts';
export { imposeState } from './operator-calls.ts';
export { isStackOverflow, tryWithLessStack } from './state/memory/stack-trial.ts';
export { reportIgnoredOptions } from './options/ignored-options.ts';
export { hostsWithFaults, processWarnings } from './errors/process-warnings.ts';
export { withExecute, LeaderTasks } from './leader-task/while-leader.ts';
export type { ResultCopy, Selector } from './state/read-types.ts';
export { wrappedMutations } from './state/mutations/wrapped-mutations.ts';
export { whenReady } from './when-ready.ts';
export { holdingParts } from './options/hold-parts.ts';
export {
  protocolsRule,
  readyMadePart,
  type Definition,
  type MemberDefaults,
  memberDefaults,
  memberOptionRules,
  resolveDefinition,
  resolveMemberOptions,
} from './options/member-options.ts';
export { codecOf, protocolsOf } from './options/protocol-options.ts';
export type { Platform } from './bootstrap/program.ts';
export { startMember } from './start-member.ts';
export { callEngine } from './engine/call-engine.ts';
export { engineResult } from './engine/engine-result.ts';
export { engineSamples } from './engine/engine-samples.ts';
export { warnOfHang } from './engine/warn-of-hang.ts';
export { readingContext } from './engine/reading-context.ts';
export type { OpenedEngine } from './engine/reading-context.ts';
export { sha256 } from '@quorate/replica/internal';
export { findDamage } from './repair/find-damage.ts';
export { ClientChanges } from './changes/client-changes.ts';
export { observeReplica } from './changes/observe-replica.ts';
export { holdWatch } from './changes/hold-watch.ts';
export { TimeSlices } from './changes/time-slices.ts';
export { callSamples } from './call-samples.ts';
export { decodeResult, encodeQuery, rethrowWithAdvice } from './queries/query-messages.ts';
export { commandTypesOf } from './state/deploys/command-checks.ts';
export { encodeWorkloadQuery, isQueryRefused } from './queries/workload-queries.ts';
export { timedOf } from './state/deploys/plain-deploys.ts';
export { slownessSamples } from './slowness-samples.ts';
export { gauge, prefixedGauge } from './gauge.ts';
export { mix, mixText } from './state/plain-hash.ts';
export type { MachineChecks } from './bootstrap/machine-checks.ts';
export { type MemberIdentity, resolveIdentity } from './bootstrap/member-identity.ts';
export { clusterIdOf, type ClusterMember, genesisOf, memberId, newDiskId, newIncarnationId } from './bootstrap/member-ids.ts';
export {
  readStored,
  rememberGenesis,
  setMark,
  unfinishedRestore,
  unsupported,
  withOpenStorage,
} from './bootstrap/stored-member.ts';
export { splitUrls } from './connect.ts';
export { closable } from './disposal.ts';
export { emitWarning } from './errors/emit-warning.ts';
export { errorOf, failureIn, throwLater } from './errors/failures.ts';
export { type Counter, createMetrics, type Histogram, type MetricLabels, type Metrics, type MetricSample } from './metrics.ts';
export { clusterOf, openUrlsOf, peerUrlOf, urlProblems, type UrlRules, urlRulesOf, usage } from './options/member-addresses.ts';
export { isLoopback, isSecure, isWildcard, type MemberUrl, parseMemberUrl, peerSchemes } from './options/member-url.ts';
export { runningMachines } from './running-machines.ts';
export { plainProblem } from './state/plain-data.ts';
export { copyOfAnswer, decodeReply, encodeCommand, plainMachine, type PlainMachine, wholeState } from './state/plain-machine.ts';
export { readOnly } from './state/read-only.ts';
