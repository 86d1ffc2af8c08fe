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
] as const;

/** A coverage point of a cluster of nodes. */
export type NodeMark = (typeof nodeMarks)[number];
