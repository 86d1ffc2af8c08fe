// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { advised, factOf, withAdvice } from './advice/advised.ts';
export { type Advice, adviceFor, type Audience, nodesKeepProtocol } from './advice/member-advice.ts';
export { splitCode, textOf } from './advice/split-code.ts';
export { defaultElectionTimeoutMs, scaledWaitMs } from './core/timeouts.ts';
export { hasFixedLeader, hasQuorum, majority, quorumSize } from './core/voters-needed.ts';
export { checkpointPrefix, isCheckpointId, isOwnSnapshotId } from './durable/checkpoint-id.ts';
export { isError, isPromise } from './validation/any-realm.ts';
export { withoutPeers } from './storage/without-peers.ts';
export { checkBatch, checkChunk, checkChunks, checkSnapshotMeta } from './validation/writes.ts';
export { firstScrubDelayMs } from './storage/first-scrub.ts';
export { checkCommandId, isCommandId, maxIdBytes } from './validation/command-id.ts';
export { PacedTransport } from './pacing/paced-transport.ts';
export { saturationText } from './pacing/saturation.ts';
export { ShortTimeout } from './pacing/short-timeout.ts';
export { TransferSize } from './pacing/transfer-size.ts';
export { fragmentsBit, pacedClientVersion } from './pacing/format.ts';
export { heldFileAdvice, heldFilePauseMs, HeldFileRetries, mayBeHeld } from './storage/held-files.ts';
export { directorySyncFlags, lacksDirectorySync } from './storage/directory-sync.ts';
export { type PoolProbe, poolProbeKey } from './pool-probe.ts';
export { causeLine, fieldsOf, receivedError, type Thrown, withCause } from './causes.ts';
export { type Random, randomOf } from './random.ts';
export { Alarm } from './alarm.ts';
export { isRecord } from './validation/record.ts';
export { editDistance, nearest } from './validation/nearest.ts';
export {
  callOptionNames,
  checkListenerOptionNames,
  checkOptionNames,
  executeOptionNames,
  readOptionNames,
} from './validation/option-names.ts';
export { frameHead } from './network/frame.ts';
export { reportedMethods } from './reads.ts';
export {
  checkBytes,
  checkCallback,
  checkCallOptions,
  checkConsistency,
  checkMilliseconds,
  checkReadChoice,
  checkReadLevel,
  describeValue,
} from './validation/arguments.ts';
