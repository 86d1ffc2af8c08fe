// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { lockQueries } from './machine/lock-commands.ts';
export type { LockEvent } from './machine/lock-event.ts';
export { type PresentedKey, sessionKeyCommands } from './machine/version-3.ts';
