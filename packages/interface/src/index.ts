/**
 * The types and contracts that all Quorate packages share.
 *
 * To replicate your own data, implement {@link StateMachine} and handle {@link ConsensusError}. To add a consensus protocol, a
 * storage or a transport, implement {@link CoreKind}, {@link Storage} or {@link Transport}.
 *
 * @packageDocumentation
 */

// For users: the state machine, and the types in options, results and errors.
export type {
  StateMachine,
  ApplySink,
  MemoryUse,
  Stamp,
  SnapshotReader,
  SnapshotSink,
  AnswerReader,
  Tenure,
  Recovery,
  RecoveryCommand,
} from './state-machine.ts';
export type { Checkpoint, CheckpointExport, DurableContext, DurableState, ScrubStep } from './durable/durable-state.ts';
export { durableStateMachine } from './durable/durable-state-machine.ts';
export { decodeText, encodeText } from './encoding/text.ts';
export { ConsensusError } from './errors.ts';
export type { ConsensusErrorCode, ExitCode, Failure, FailureReason, Outcome } from './errors.ts';
export type { Consistency, ReadChoice, ReadLevel, ReadReport } from './reads.ts';
export type { Config, Destination, MemberInfo } from './core/config.ts';
export type { Epoch, EpochRun, Index, IndexRange, LinkId, MemberId, WriteNumber } from './identifiers.ts';

// For implementers of cores, storages, transports, codecs and runtimes.
export { argumentError, describeValue, isBytes } from './validation/arguments.ts';
export { decodeConfig, encodeConfig, isChanged } from './core/config.ts';
export type { Core, CoreAbilities, CoreInput, CoreKind, CoreLimits, CoreSetup, CoreStatus, ProposalRun } from './core/core.ts';
export type { QuorumSizes } from './core/quorum-sizes.ts';
export { coreTime, heartbeatProblems } from './core/timeouts.ts';
export { crc32, crc32Polynomial, joinCrc32 } from './encoding/crc32.ts';
export type { Crc32 } from './encoding/crc32.ts';
export { leaseProblems, leaseRule } from './core/lease.ts';
export type { LeaseGrant, LeaseOptions } from './core/lease.ts';
export type { Effects, Lane, ReadMethod, ReadResult, RejectReason, RoleChange, Send } from './core/effects.ts';
export { countWithin, lastOf, noops, packPayloads, payloadBytes, payloadOf, placeEntries, sliceEntries } from './core/entries.ts';
export type { EntryBatch, EntryKind, Payloads } from './core/entries.ts';
export { consensusErrorCodes, failure, isFailure, lostData, lostDataAdvice } from './errors.ts';
export type { DetectorStrategy, Expectation, FailureDetector, PeerStatus, StatusChange } from './failure-detector.ts';
export { frameHead, frameTypes, parseFrame } from './network/frame.ts';
export type { Frame, FrameType } from './network/frame.ts';
export type { Disk, Host } from './host.ts';
export type { ExpectedIdentity, Identity, ScrubEvent, Storage, StorageMark, StoredMember } from './storage/storage.ts';
export type { RepairRecord } from './storage/repair.ts';
export type { ReplicaStorage, SharedStorage, StoredReplica } from './storage/shared-storage.ts';
export { lostNodeAdvice, lostReplicaAdvice } from './storage/shared-storage.ts';
export { at, invariant, InvariantViolation } from './validation/invariant.ts';
export { defaultCoreLimits } from './core/default-limits.ts';
export { emptyRecovered } from './storage/journal.ts';
export type { Journal, JournalBatch, Recovered } from './storage/journal.ts';
export { describeMachine, isSameMachine, machineMismatch } from './storage/machine-name.ts';
export type { MachineName } from './storage/machine-name.ts';
export type { MemberFeatures } from './network/member-features.ts';
export { optionsError, resolveOptions } from './validation/options.ts';
export type { GivenOptions, OptionRule, OptionRules, OptionTable, OptionTest } from './validation/options.ts';
export type { Incarnation, IncarnationHistory, IncarnationProgress } from './storage/incarnations.ts';
export type { SnapshotMeta, SnapshotStore, SnapshotWriter } from './storage/snapshot.ts';
export type {
  Admission,
  CertificateCredentials,
  LinkKind,
  LinkProgress,
  LinkRemote,
  MessageCodec,
  Transport,
  TransportExposure,
  CertificateValidity,
  TransportFailure,
  TransportHandlers,
  TransportPeer,
} from './network/transport.ts';
export { compareEpochs, noEpoch, sameEpoch } from './identifiers.ts';

// Helpers for storages and transports.
export { checkpointPrefix, isCheckpointId, isOwnSnapshotId } from './durable/checkpoint-id.ts';
export { getU32, putU32 } from './encoding/u32.ts';
export { directorySyncFlags, lacksDirectorySync } from './storage/directory-sync.ts';
export { firstScrubDelayMs } from './storage/first-scrub.ts';
export { heldFileAdvice, heldFilePauseMs, HeldFileRetries, mayBeHeld } from './storage/held-files.ts';
export { withoutPeers } from './storage/without-peers.ts';
export { editDistance, nearest } from './validation/nearest.ts';
export { checkOptionNames } from './validation/option-names.ts';
export { checkBatch, checkChunk, checkChunks, checkSnapshotMeta } from './validation/writes.ts';
