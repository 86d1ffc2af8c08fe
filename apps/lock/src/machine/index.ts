/**
 * The replicated state of the lock service: a pure state machine, without its listeners.
 *
 * @packageDocumentation
 */

// For users: embed the service in another program, or check it.
export { lockStateMachine } from './lock-state-machine.ts';
export type { LockMachineOptions, LockStateMachine } from './lock-state-machine.ts';
export { decodeLockReply, lockCommands } from './lock-commands.ts';
export type { AcquireFields, AcquireMode } from './lock-commands.ts';
export type { SessionEndedEvent } from './lock-event.ts';
export type { AttachedEvent, ZnodeEvent, QuotaEvent, TreeEvent } from './znodes/tree-event.ts';
export { refusalOf, refusalTexts } from './refusal.ts';
export type { RefusalCode } from './refusal.ts';
