// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { isUrgentKey } from './calls/urgent-commands.ts';
export { runCoroutine, type Coroutine } from './recovery/coroutine.ts';
export { StoppedNodes, type KnownCore, type StoppedNode } from './recovery/stopped-nodes.ts';
export { anyValue, untilOf } from './api/admin-calls.ts';
export { consistencyOf } from './api/group.ts';
export { type ResolvedNodeOptions, resolveNodeOptions } from './api/node-options.ts';
export { type StartedNode, startNode } from './api/open-node.ts';
export { openGroupBackup, prepareGroupRestore } from './api/recovery-calls.ts';
export { type Command as DirectoryCommand, isName } from './directory/commands.ts';
export { isResizing, neighborsOf } from './directory/neighbors.ts';
export { partitionMachineKey, partitionName } from './directory/partition-names.ts';
export { catchUp, propose } from './directory/propose.ts';
export { olderNodes } from './directory/refusals.ts';
export { defaultNodeLimits } from './limits/node-limits.ts';
export { joinCallbacks } from './node/join-callbacks.ts';
export { resolvePlacement } from './placement/placement-rules.ts';
export { isRejoining } from './node/repair-check.ts';
