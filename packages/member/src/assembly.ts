/**
 * The steps of which `openMember` is made, for packages that assemble members in their own way, as `@quorate/server` and
 * `@quorate/testing` do. Programs need only `@quorate/member`.
 *
 * @packageDocumentation
 */

// Options.
export { memberOptionRules, resolveDefinition, resolveMemberOptions } from './options/member-options.ts';
export type { Definition, MemberDefaults, ResolvedOptions } from './options/member-options.ts';
export { clusterOf, openUrlsOf, peerUrlOf, urlProblems, urlRulesOf, usage } from './options/member-addresses.ts';
export type { UrlRules } from './options/member-addresses.ts';
export { isLoopback, isSecure, isWildcard, parseMemberUrl, peerSchemes } from './options/member-url.ts';
export type { MemberUrl } from './options/member-url.ts';
export { splitUrls } from './connect.ts';

// Errors.
export { inOptionTerms } from './errors/option-terms.ts';
export { errorOf, throwLater } from './errors/failures.ts';
export { emitWarning } from './errors/emit-warning.ts';

// The state machine of a plain-data state.
export { plainProblem } from './state/plain-data.ts';
export { readOnly } from './state/read-only.ts';
export { copyOfAnswer, decodeReply, encodeCommand, plainMachine, wholeState } from './state/plain-machine.ts';
export type { PlainMachine } from './state/plain-machine.ts';

// Identity and start.
export { LeaderTasks } from './leader-task/while-leader.ts';
export { codecOf, startMember } from './start-member.ts';
export type { Platform, StartedMember } from './start-member.ts';
export { runningMachines } from './running-machines.ts';
export type { MachineChecks } from './bootstrap/machine-checks.ts';
export { closable } from './disposal.ts';
export { assembleMember, defaultHealAfterMs } from './bootstrap/assemble-member.ts';
export type { AssembledMember } from './bootstrap/assemble-member.ts';
export { forceNewCluster } from './bootstrap/force-new-cluster.ts';
export { resolveIdentity } from './bootstrap/member-identity.ts';
export type { IdentityRequest, MemberIdentity } from './bootstrap/member-identity.ts';
export { clusterIdOf, genesisOf, memberId, newDiskId, newIncarnationId } from './bootstrap/member-ids.ts';
export type { ClusterMember } from './bootstrap/member-ids.ts';
export {
  readStored,
  rememberGenesis,
  setMark,
  unfinishedRestore,
  unsupported,
  withOpenStorage,
} from './bootstrap/stored-member.ts';

// Metrics in the Prometheus text format.
export { createMetrics } from './metrics.ts';
export type { Counter, Histogram, MetricLabels, Metrics, MetricSample } from './metrics.ts';
