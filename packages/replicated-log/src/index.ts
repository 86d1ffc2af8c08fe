/**
 * Protocol-independent code shared by Quorate's three consensus cores. This entry is internal: its exports may change in any
 * release. The supported entry is `@quorate/replicated-log/kit`.
 *
 * @packageDocumentation
 */

export { dropFirst, evictedTail, dropEvicted, recordEvicted, overheadOf, runOf } from './log/batch-cache.ts';
export type { BatchCache, EvictedBytes } from './log/batch-cache.ts';
export {
  hasVoters,
  impossiblePosition,
  isCount,
  malformedContents,
  malformedCounts,
  malformedSnapshot,
} from './log/entry-checks.ts';
export { createLog, epochAt, matchesLog, resetLog, startAt } from './log/entry-log.ts';
export type { EntryLog, EpochStart } from './log/entry-log.ts';
export { cacheBudget } from './log/cache-budget.ts';
export { cachedBatch, cachedRun, collectEntries, evictPayloads, firstCached, offsetAfter, tailStart } from './log/log-cache.ts';
export { advanceClock } from './clock.ts';
export { isDiskStalled } from './log/disk-stall.ts';
export { addInflight, createInflight, resetInflight, releaseInflight, windowSpace } from './inflight.ts';
export type { Inflight } from './inflight.ts';
export {
  updatePeers,
  compactConfigs,
  configAt,
  configEntry,
  configsOf,
  truncateConfigs,
  canReconfigure,
  rebaseConfigs,
  recoverConfigs,
  successorAmong,
  takeCommittedConfigs,
} from './log/logged-configs.ts';
export type { LoggedConfig } from './log/logged-configs.ts';
export { restoreOrHalt, inconsistentJournal, recoverEntries } from './log/recovery.ts';
export { createNextBatch, takeBatch, writeEntries } from './log/next-batch.ts';
export type { NextBatch } from './log/next-batch.ts';
export { createOutbox, gateOfThisTurn, noEntries, queueSend, reportAppended, reportChosen } from './outbox.ts';
export type { Outbox, PendingSend } from './outbox.ts';
export { hasForwards, readDeadline, takeRequests } from './reads/read-forwards.ts';
export type { Forwarded, ForwardTimes, ReadForwards } from './reads/read-forwards.ts';
export { beginReadRound, queueForwarded, takeConfirmed, takeUnconfirmed } from './reads/read-rounds.ts';
export type { ReadRound, ReadRounds, WaitingRead } from './reads/read-rounds.ts';
export { castDeferredVotes, releaseGrant, afterGrantExpires, withGrant, deferredVoteDeadline } from './reads/lease-grantor.ts';
export { dropLease, recordGrant, takeLeased, maintainLease, withLeaseRequest } from './reads/lease-holder.ts';
export { createReadState, failForwards, onReadReply, reportRead } from './reads/reads.ts';
export type { Reader, ReadReply, ReadState } from './reads/reads.ts';
export { halt, unreportedRole, rejectMessage, send, takeEffects, reportCommit } from './turn.ts';
export type { TurnState } from './turn.ts';
export {
  advanceCommit,
  appendEntries,
  compactEntries,
  truncateWrites,
  gateOf,
  isHardStateDurable,
  recordPersisted,
  takeWrite,
  truncateEntries,
} from './log/written-log.ts';
export type { WrittenLog } from './log/written-log.ts';
export { checkInput, checkTime } from './usage/check-input.ts';
export { resolveSetup } from './usage/resolve-setup.ts';
