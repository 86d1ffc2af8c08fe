/**
 * The runtime behind `openNode`, with callbacks instead of promises, for packages that drive nodes in their own way, as the simulator does.
 * Programs need only `@quorate/groups`.
 *
 * @packageDocumentation
 */

export type { GroupId, NodeId } from './identifiers.ts';
export { quiescing } from './quiesce/quiescing.ts';
export type { QuiesceOptions } from './quiesce/quiescing.ts';
export type { QuiesceMessage } from './quiesce/signals.ts';

// A node with callbacks.
export { createNodeRuntime } from './node/node-runtime.ts';
export type { DirectoryParts, NodeRuntime } from './node/node-runtime.ts';
export type { NodeContext } from './node/node-context.ts';
export type { NodeRuntimeOptions } from './node/runtime-options.ts';
export type { DirectoryView, GroupRecord } from './directory/records.ts';
export type { ReplicaDescription } from './replicas/replica-description.ts';
export type { Until } from './admin/waits.ts';
export type { PartitionRecord, SpaceId, SpaceRecord } from './directory/records.ts';
export type { HostedReplica } from './replicas/hosted-replica.ts';
