/**
 * The parts of which `openNode` is made, for packages that assemble nodes in their own way, as `@quorate/server` and the simulator do.
 * Programs need only `@quorate/groups`.
 *
 * @packageDocumentation
 */

export type { GroupId, NodeId } from './identifiers.ts';
export { quiescing } from './quiesce/quiescing.ts';
export type { QuiesceOptions } from './quiesce/quiescing.ts';
export type { QuiesceMessage } from './quiesce/signals.ts';

// A node with promises.
export { resolveNodeOptions } from './api/node-options.ts';
export type { ResolvedNodeOptions } from './api/node-options.ts';
export { startNode } from './api/open-node.ts';
export type { StartedNode } from './api/open-node.ts';
export { openGroupBackup, prepareGroupRestore } from './api/recovery-calls.ts';

// A node with callbacks.
export { createNodeRuntime } from './node/node-runtime.ts';
export type { DirectoryParts, NodeRuntime } from './node/node-runtime.ts';
export type { NodeContext } from './node/node-context.ts';
export type { NodeRuntimeOptions } from './node/runtime-options.ts';
export { defaultNodeLimits } from './limits/node-limits.ts';
export type { DirectoryView, GroupRecord } from './directory/records.ts';
export type { ReplicaDescription } from './replicas/replica-description.ts';
