/**
 * Runs many consensus groups on each node of a cluster, and places their replicas across machines, zones and regions. Start with
 * {@link openNode}; `@quorate/server` adds defaults for Node.
 *
 * @packageDocumentation
 */

export type { FailureDomain, Placement } from './placement/placement.ts';
