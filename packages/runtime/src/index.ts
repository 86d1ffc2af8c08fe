/**
 * The messages that replicas and native clients exchange besides those of a consensus protocol. A codec for them implements
 * `MessageCodec<RuntimeMessage>`.
 *
 * @packageDocumentation
 */

export type {
  ClientCommands,
  ClientCredentials,
  ClientLoggedIn,
  ClientLogin,
  ClientQueries,
  ClientResults,
  Forward,
  ForwardRefused,
  Hello,
  KnownIncarnations,
  IncarnationsAgreed,
  MachineInfo,
  RuntimeMessage,
  SessionOpen,
  SessionOpened,
  SnapshotChunk,
  SnapshotRead,
  StateHash,
  ClockReading,
  HistoryReport,
  PrepareFailed,
} from './messages/runtime-messages.ts';
export type { StateCheck, StateRepair } from './messages/state-messages.ts';
export type {
  ChangeRequest,
  ChangeRefused,
  Members,
  MembershipMessage,
  Presence,
  Progress,
  ProgressRequest,
} from './messages/membership-messages.ts';
