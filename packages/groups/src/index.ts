/**
 * Runs many consensus groups on each node of a cluster, and places their replicas across machines, zones and regions. Start with
 * {@link openNode}; `@quorate/server` adds defaults for Node.
 *
 * @packageDocumentation
 */

export type { FailureDomain, Placement } from './placement/placement.ts';
export { ConsensusError } from '@quorate/interface';
export { openNode } from './api/open-node.ts';
export type { GroupNode } from './api/node.ts';
export type { Machines, NodeOptions } from './api/node-options.ts';
export type { Group, GroupOf, GroupReadOptions, StateGroup } from './api/group.ts';
export type { MachineFactory, NodeEvent } from './node/runtime-options.ts';
export type { AdminCalls, CreateGroupOptions } from './api/admin-calls.ts';
export type { ReplicaMove } from './admin/group-admin.ts';
export type { GroupInfo, NodeInfo, ReplicaInfo } from './admin/listings.ts';
export type { GroupHealth } from './placement/placer/health.ts';
export type { GroupBackupOptions, ReviveOptions } from './api/recovery-calls.ts';
export type { RevivedGroup } from './recovery/revival.ts';
export type { NodeTerms } from './node/node-terms.ts';
