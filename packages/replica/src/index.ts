/**
 * The runtime of one member of a Quorate cluster. It connects a consensus core, a storage, transports and a state machine. Start
 * with {@link createReplica}, or use `openMember` of `@quorate/server`, which assembles the parts for you.
 *
 * @packageDocumentation
 */

// For users.
export { createReplica } from './create-replica.ts';
export type { Done, EventListener, GapListener, LeaderMove, LeaderMoved, Replica, StopOptions } from './replica.ts';
export type { ReplicaEvent } from './replica-event.ts';
export type { CancelSignal } from './abort-listeners.ts';
export type { CallOptions, ExecuteOptions, ReadOptions } from './replica-facade.ts';
export type { HealingOptions, ReplicaOptions } from './replica-options.ts';
export { memberCalls } from './membership/member-calls.ts';
export type { MemberCalls, MemberRequest, MembersDone, NewMember, Reconfiguration } from './membership/member-calls.ts';
export type { ClientAccess, ClientGuard, ClientPeer } from './clients/client-guard.ts';
export type { AnswerStream } from './reads/answer-stream.ts';
export { clientLinkBounds, defaultReplicaLimits, linkBounds } from './replica-limits.ts';
export type { LinkBounds, ReplicaLimits } from './replica-limits.ts';
export type {
  CertificateStatus,
  EngineStatus,
  LinkStatus,
  LinkProblem,
  FailingTimer,
  MemberContact,
  PeerStatus,
  PendingChange,
  ReplicaCounters,
  ReplicaState,
  ReplicaQueues,
  ReplicaStatus,
  SlowMember,
  SnapshotInfo,
  SnapshotProgress,
} from './replica-status.ts';

// For implementers of servers and tools.
export type { PollHandler, ReplicaHooks, ReplicaObserver } from './replica-hooks.ts';
export type { MemberFrame } from './peers/decode-frame.ts';
export { shareResources } from './sharing/shared-resources.ts';
export type { SharedLimits, SharedResources } from './sharing/shared-resources.ts';
export type { Quota } from './sharing/quota.ts';
export { forceStorage } from './backup/force-storage.ts';
export type { ForceOptions } from './backup/force-storage.ts';
export type { StampedRecovery } from './backup/recovery-entries.ts';
export { seedStorage } from './backup/seed-storage.ts';
export type { InitialState, SeedOptions } from './backup/seed-storage.ts';
export type { CapturedState, CaptureDone } from './backup/captured-state.ts';
