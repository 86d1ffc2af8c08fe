/**
 * Runs a cluster member ({@link openMember}) or a client ({@link connect}) in any JavaScript runtime, with the protocol, transport,
 * storage and host that you pass in. `@quorate/server` adds defaults for Node.
 *
 * @packageDocumentation
 */

export { openMember } from './open-member.ts';
export type { MemberOptions, StateMemberOptions } from './options/member-options.ts';
export type { SelfRepairOptions } from './repair/repair-options.ts';
export { ConsensusError } from '@quorate/interface';
export type { Stamp } from '@quorate/interface';
export type { MemberOf, StateMember } from './state/state-member.ts';
export type { Member } from './member.ts';
export type { ExecuteOptions, MemberContact, PeerStatus, SnapshotInfo } from '@quorate/replica';
export { defineState } from './state/define-state.ts';
export { withInput } from './state/with-input.ts';
export { versionOf } from './state/shape/version-of.ts';
export type { CommandOf, CommandsDefinition, EventOf, MutationsDefinition } from './state/define-state.ts';
export type { Output, StateDefinition } from './state/state-definition.ts';
export type { Execute, ReplyTo } from './state/execute.ts';
export type {
  EventOptions,
  Followed,
  LoggedEvent,
  StopSignalOptions,
  SubscribeOptions,
  Subscription,
} from './changes/change-stream.ts';
export type { Leadership, LeaderTask } from './leader-task/while-leader.ts';
export { connect } from './connect.ts';
export type { ConnectOptions, StateClient } from './connect.ts';
export type { Closable } from './disposal.ts';
export type { Queries, QueriesOf, QueryCalls, QueryMethods, QueryStamp, WatchOptions } from './queries/query-types.ts';
