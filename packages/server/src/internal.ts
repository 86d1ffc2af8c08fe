// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { deferSignals, endBy, onInterruption } from './offline/interruption.ts';
export { spareMemory, stateLimit } from './service/state-memory.ts';
