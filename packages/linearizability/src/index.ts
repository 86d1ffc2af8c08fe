/**
 * Checks histories of concurrent operations for linearizability, and shrinks a violation to a small example. It also checks
 * transactions on lists for strict serializability. The package has no dependencies and does no I/O.
 *
 * @packageDocumentation
 */

// Record, check and explain histories.
export { checkHistory, defaultCheckOptions } from './search/check.ts';
export type { CheckOptions, CheckReport, PartitionReport, Verdict } from './search/check.ts';
export { explainViolations } from './report/describe-history.ts';
export type { Explanation } from './report/describe-history.ts';
export { fencingProblems } from './checkers/fencing.ts';
export type { FencedWrite } from './checkers/fencing.ts';
export { historyFromJson, historyToJson } from './history/history-json.ts';
export type { ParsedHistory } from './history/history-json.ts';
export { HistoryError } from './history/history-problems.ts';
export { kvModel } from './models/kv-model.ts';
export type { KvState } from './models/kv-model.ts';
export type {
  KvCompare,
  KvCompareAndSet,
  KvDelete,
  KvGet,
  KvInput,
  KvOutput,
  KvPut,
  KvStep,
  KvStepOutput,
  KvTxn,
} from './models/kv-operation.ts';
export { kvRevisions } from './models/kv-revisions.ts';
export { lockModel } from './models/lock-model.ts';
export type { LockHold, LockShare, LockState } from './models/lock-holds.ts';
export type { LockAcquireMode, LockInput, LockOutput } from './models/lock-model.ts';
export { createRecorder } from './history/recorder.ts';
export type { Recorder } from './history/recorder.ts';
export { registerModel } from './models/register-model.ts';
export type { RegisterInput, RegisterOutput } from './models/register-model.ts';
export { replayRevisions } from './checkers/revision-replay.ts';
export type { KnownOutcome, KnownOutcomes, Revisioned, RevisionProblem, RevisionReport } from './checkers/revision-replay.ts';
export { renderTimeline } from './report/timeline.ts';
export type { KvChange, WatchEvent, WatchHistory, WatchRecord, WatchSpec } from './checkers/watch-history.ts';
export { watchProblems } from './checkers/watch-problems.ts';
export type { WatchProblem } from './checkers/watch-problems.ts';

// Check transactions for strict serializability.
export { checkListAppend } from './transactions/check-list-append.ts';
export type { ListAppendReport } from './transactions/check-list-append.ts';
export type { ListStep, ListTransaction } from './transactions/list-history.ts';
export { describeListViolation } from './transactions/list-violation.ts';
export type { ListDependency, ListViolation } from './transactions/list-violation.ts';

// Write your own model or recorder.
export type { Model, Partition, State } from './models/model.ts';
export type { Operation } from './history/operation.ts';
export type { RevisionModel, RevisionStore } from './checkers/revision-replay.ts';
export { defaultShrinkOptions, shrinkViolation } from './search/shrink.ts';
export type { ShrinkResult, ShrinkOptions } from './search/shrink.ts';
