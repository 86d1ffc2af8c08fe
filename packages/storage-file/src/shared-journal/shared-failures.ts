import { failure, lostDataAdvice } from '@quorate/interface';
import type { Failure, MemberId } from '@quorate/interface';

// The advice for a plain member names commands and flags that a node does not have.
const nodeAdvice =
  'Start the node with a copy of its data directory that was made since it last ran. Without one, remove the node from the cluster, and add it again with an empty data directory.';
const replicaAdvice =
  'Check the disk. If the replica cannot continue, replace it from the other replicas of its group, or restore the group.';

/** Gives a failure about lost data the advice for a whole node. */
export function adviseNode(failed: Failure): Failure {
  return { ...failed, text: failed.text.replace(lostDataAdvice, nodeAdvice) };
}

/** Gives a failure about lost data the advice for one replica of a node. */
export function adviseReplica(failed: Failure): Failure {
  return { ...failed, text: failed.text.replace(lostDataAdvice, replicaAdvice) };
}

/** The failure for a journal that has lost the section which created a replica. */
export function undescribed(directory: string, member: MemberId): Failure {
  const what = `the journal has records of replica ${member}, but not its description (directory ${directory})`;
  return failure('E_JOURNAL_CORRUPT', `${what}. ${nodeAdvice}`, 65);
}
