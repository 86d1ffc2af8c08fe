import type { PartitionRecord } from './records.ts';

/** The partitions before and after one. They are undefined at the ends of its space. */
export interface Neighbors {
  readonly previous: PartitionRecord | undefined;
  readonly next: PartitionRecord | undefined;
}

/** Finds the neighbours of a partition among all of its space. */
export function neighborsOf(partitions: readonly PartitionRecord[], { partition: own }: PartitionRecord): Neighbors {
  let previous: PartitionRecord | undefined;
  let next: PartitionRecord | undefined;
  for (const other of partitions) {
    const { start } = other.partition;
    if (start < own.start && (previous === undefined || start > previous.partition.start)) previous = other;
    if (start > own.start && (next === undefined || start < next.partition.start)) next = other;
  }
  return { previous, next };
}

/** True if a partition is the source or the target of a split or a merge. `partitions` are all of its space. */
export function isResizing(partitions: readonly PartitionRecord[], { id, partition: own }: PartitionRecord): boolean {
  return (
    (own.splitFrom ?? own.mergeInto) !== undefined ||
    partitions.some(({ partition }) => partition.splitFrom === id || partition.mergeInto === id)
  );
}
