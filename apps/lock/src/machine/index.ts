/**
 * The replicated state of the lock service: a pure state machine, without its listeners.
 *
 * @packageDocumentation
 */

// For users: embed the service in another program, or check it.
export { lockStateMachine } from './lock-state-machine.ts';
export type { LockMachineOptions, LockStateMachine } from './lock-state-machine.ts';
export { acquireModeOf, decodeLockReply, lockCommands, lockQueries } from './lock-commands.ts';
export type { AcquireFields, AcquireMode } from './lock-commands.ts';
export type {
  DelayEndedEvent,
  ElectionEvent,
  ForceReleasedEvent,
  GrantedEvent,
  LockEndCause,
  LockEvent,
  ReleasedEvent,
  SessionEndedEvent,
  SessionOpenedEvent,
  WaitEndedEvent,
} from './lock-event.ts';
export { lockLimits } from './lock-limits.ts';
export type { AttachedEvent, ZnodeEvent, QuotaEvent, TreeEvent } from './znodes/tree-event.ts';
export { treeLimits } from './znodes/tree-limits.ts';
export { refusalOf, refusalTexts } from './refusal.ts';
export type { RefusalCode } from './refusal.ts';
export { sessionKeyCommands } from './version-3.ts';
export type { KeyedSessionFields, PresentedKey } from './version-3.ts';

// Earlier names.
