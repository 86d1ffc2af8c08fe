// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { isUrgentKey } from './calls/urgent-commands.ts';
export { runCoroutine, type Coroutine } from './recovery/coroutine.ts';
export { StoppedNodes, type KnownCore, type StoppedNode } from './recovery/stopped-nodes.ts';
