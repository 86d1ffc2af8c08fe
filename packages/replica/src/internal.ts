// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { counterAfterRecovery } from './apply/fencing-tokens.ts';
export { Interpreter } from './apply/interpreter.ts';
export { ReplyCollector } from './apply/reply-collector.ts';
export { applicationKey, applicationOf } from './deploys/application.ts';
export type {
  Application,
  ApplicationContext,
  FrozenHash,
  Patches,
  RefusalReason,
  Shape,
  TrialResult,
  TrialStep,
  UpgradeRoom,
} from './deploys/application.ts';
export { checkWakeUps } from './check-wake-ups.ts';
export { reportCertificates } from './member-runtime.ts';
export type { CallLimit, CallMemory } from './memory/call-limit.ts';
export { memoryGateOf } from './memory/gate-of.ts';
export { limitMemory } from './memory/limit-memory.ts';
export { MemoryBudget } from './memory/memory-budget.ts';
export type { MemorySource } from './memory/memory-source.ts';
export { addUse, lowerUse, memoryStatus, noMemory, usedShare } from './memory/memory-use.ts';
export type { MemoryLevel } from './memory/memory-use.ts';
export { isHistoryId } from './peers/history-id.ts';
export { readRefusal } from './peers/refusal-fields.ts';
export { announces, joinFeatures, oldReleaseRefusal, withFeatures } from './features/hello-features.ts';
export type { Refusal } from './membership/plan-change.ts';
export type { Contacts, RepairCheck, RepairHandler } from './membership/repair-handler.ts';
export { targetRoleOf } from './membership/steps.ts';
export { announcedRules, preferenceProblems } from './membership/announced-options.ts';
export { singleVoterKind, initialSnapshotMark } from './backup/initial-snapshot-mark.ts';
export { defaultScrubIntervalMs, resolveLimits } from './replica-options.ts';
export { committedUpTo, engineKey, engineStart } from './checkpoints/engine-start.ts';
export type { EngineOwner, StartingHead } from './checkpoints/engine-start.ts';
export { barrierRequest } from './reads/reads.ts';
export { envelopeKinds, EnvelopeReader } from './apply/envelope.ts';
export { maxPendingLeaderCommands } from './commands/refusals.ts';
export { commandIdDiskMark } from './old-data/disk-mark.ts';
export { SnapshotDecoder } from './snapshots/snapshot-format.ts';
export { predecessorOf, successorOf } from './membership/same-address.ts';
export { EngineScrub } from './checkpoints/engine-scrub.ts';
export { entriesBetween, eraGap } from './eras/era.ts';
export { coreHardState } from './eras/stored-era.ts';
export { sealIn } from './eras/find-seal.ts';
export { forceAfterCheck } from './backup/force-storage.ts';
export type { ForceCheck } from './backup/force-storage.ts';
export { readOnlyIdentity, takeInventory } from './incarnations/inventory.ts';
export { decodeHead } from './checkpoints/checkpoint-head.ts';
export { TimeMarks } from './time/time-marks.ts';
export { InheritedSilences, minSharedSilenceMs } from './membership/inherited-silences.ts';
export { callTypesKey, chargeKey } from './user-code/call-times.ts';
export type { CallKind, CallTimes, ChargingHost } from './user-code/call-times.ts';
export { shareMeter } from './slowness/share-meter.ts';
export type { NodeMeter } from './slowness/share-meter.ts';
export { TimeBudget } from './user-code/time-budget.ts';
export type { Claim } from './user-code/time-budget.ts';
export { sharedUserTime, userTimeOf } from './user-code/user-time-of.ts';
export { addSubscriber } from './apply/listeners.ts';
export { takeChunk } from './snapshots/snapshot-slices.ts';
export { sha256 } from '@noble/hashes/sha2.js';
export { bytesToHex } from '@noble/hashes/utils.js';
export { hasRetention } from './apply/command-id-table.ts';
export { memberName } from './membership/member-name.ts';
export { decodeMemberFrame } from './peers/decode-frame.ts';
export { toPromise } from './replica-facade.ts';
export { createQuota } from './sharing/quota.ts';
export { versionedDiskId } from './versions/disk-version.ts';
