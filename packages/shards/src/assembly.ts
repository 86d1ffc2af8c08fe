/**
 * The parts of which `openNode` is made, for packages that assemble nodes in their own way, as `@quorate/server` and the simulator do.
 * Programs need only `@quorate/shards`.
 *
 * @packageDocumentation
 */

// A node with promises.
export { resolveShardNodeOptions, startShardNode } from './api/open-node.ts';

// A node with callbacks.
export { PartitionMachine } from './partition/partition-machine.ts';
export type { RecordFunction } from './partition/record-function.ts';
export type { RangeImage, SpaceImage, SpaceImages } from './snapshots/space-image.ts';
export { startShards } from './start-shards.ts';
export type { Shards } from './start-shards.ts';
