// The coverage points of the optional parts. They are apart from `registered.ts`, because every workload counts points.
import { healthMarks } from './health/health-marks.ts';
import type { HealthMark } from './health/health-marks.ts';
import { nodeMarks, releaseMarks, shardMarks } from './nodes/cluster/node-marks.ts';
import type { NodeMark, ShardMark } from './nodes/cluster/node-marks.ts';

export type RegisteredMark = HealthMark | NodeMark | ShardMark;

/** The points of each workload. */
export const registeredMarks: Readonly<Record<string, readonly RegisteredMark[]>> = {
  health: healthMarks,
  groups: nodeMarks,
  shards: shardMarks,
  'groups-heavy': [...nodeMarks, ...releaseMarks],
  'shards-heavy': [...shardMarks, ...releaseMarks],
};
