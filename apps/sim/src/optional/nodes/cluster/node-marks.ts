/** The coverage points of a cluster of nodes. The names are keys of JSON reports, so they must not change. */
export const nodeMarks = [
  'group created',
  'group dropped',
  'group backed up',
  'group restored',
  'group revived',
  'placement changed',
  'placement refused',
  'move requested',
  'replica joined a group',
  'replica deleted',
  'replica failed alone',
  'failed replica replaced',
  'replica of a group restored from its snapshot',
  'node added',
  'node drained',
  'node removed',
  'region lost',
  'region cut off',
  'directory without a quorum',
  'voters of the directory changed',
  'journal copied live records',
  'group quiesced',
  'quiescent group woke',
  'stale copy refused for writes of groups alone',
  'call answered at a node without a replica',
  'call failed as not applied',
  'call with an unknown outcome was applied',
  'write acknowledged without a directory leader',
  'slow node handed a group over',
] as const;

/** The coverage points that the heavy workloads add. */
export const releaseMarks = ['node upgraded', 'node rolled back', 'group activated a version'] as const;

/** A coverage point of a cluster of nodes. */
export type NodeMark = (typeof nodeMarks)[number] | (typeof releaseMarks)[number];

const ownShardMarks = [
  'space created',
  'space dropped',
  'transaction met a dropped space',
  'partition split',
  'partition merged',
  'call on a hot key forwarded',
  'call committed in a batch',
  'slice handed over in two commands',
  'slice sent again',
  'key had moved',
  'read waited for a key',
  'transaction over several partitions committed',
  'transaction over two spaces committed',
  'partitions locked in order',
  'step refused',
  'step found another version',
  'record created again',
  'recovery committed a transaction',
  'recovery aborted a transaction',
  'salvage had every committed entry',
  'salvage reported a transaction in doubt',
  'salvage reported a torn transaction',
  'prepare fenced',
  'router learned its lost vote',
  'router found its transaction forgotten',
  'readTogether took locks',
  'snapshot with a prepared transaction restored',
  'router stopped before its commit',
  'leader stopped in a handover',
  'snapshot of spaces read',
  'snapshot of spaces abandoned',
  'writes paused for a snapshot',
  'partition pinned during a handover',
  'node stopped during its snapshot',
  'spaces restored',
  'node stopped during its restore',
] as const;

/** A coverage point of spaces. */
export type ShardMark = (typeof ownShardMarks)[number];

const groupsOnly: ReadonlySet<NodeMark> = new Set<NodeMark>([
  'group created',
  'group dropped',
  'group backed up',
  'group restored',
  'group revived',
  'stale copy refused for writes of groups alone',
  'call answered at a node without a replica',
  'write acknowledged without a directory leader',
]);

/** The coverage points of nodes with spaces. */
export const shardMarks: readonly (NodeMark | ShardMark)[] = [
  ...nodeMarks.filter((mark) => !groupsOnly.has(mark)),
  ...ownShardMarks,
];
