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

// What `@quorate/shards` builds spaces from.
export { anyValue, untilOf } from './api/admin-calls.ts';
export { consistencyOf } from './api/group.ts';
export type { Until } from './admin/waits.ts';
export { Alarm } from '@quorate/interface/internal';
export { isName } from './directory/commands.ts';
export type { Command as DirectoryCommand } from './directory/commands.ts';
export { isResizing, neighborsOf } from './directory/neighbors.ts';
export { partitionMachineKey, partitionName } from './directory/partition-names.ts';
export { catchUp, propose } from './directory/propose.ts';
export type { PartitionRecord, SpaceId, SpaceRecord } from './directory/records.ts';
export { olderNodes } from './directory/refusals.ts';
export { joinCallbacks } from './node/join-callbacks.ts';
export { resolvePlacement } from './placement/placement-rules.ts';
export type { HostedReplica } from './replicas/hosted-replica.ts';
