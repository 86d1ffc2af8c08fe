import { failure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { advice } from '@quorate/interface/internal';

/** The failure with which a member stops when it learns of its removal. */
export const removedFailure: Failure = failure(
  'E_REMOVED',
  `this member was removed from the cluster, and its id cannot be used again. ${advice.addAndStart.operator}`,
  78,
);

/** The startup failure if neither the options nor the log name a voter. */
export const unknownGenesis: Failure = failure(
  'E_CLUSTER_ID',
  `the data directory does not record the cluster’s members yet. ${advice.repeatFirstStart.operator}`,
  78,
);

/**
 * Returns the startup failure for a name that belongs to another member. The operator has probably mixed up the data directories.
 */
export function nameTaken(name: string, owner: string): Failure {
  if (owner === '')
    return failure(
      'E_MEMBER_ID',
      `the cluster already has a member named ${name}. Remove that member and empty this directory, or ${advice.anotherName.operator}.`,
      78,
    );
  return failure(
    'E_MEMBER_ID',
    `the data directory belongs to ${owner}, and ${name} is another member. ${advice.correctDirectoryOrName.operator}.`,
    78,
  );
}

/**
 * Returns the startup failure for flags that have nothing in common with the data directory. The directory is probably a copy,
 * which must not join the original's cluster.
 */
export function unrelatedDirectory(owner: string): Failure {
  return failure(
    'E_MEMBER_ID',
    `the data directory belongs to ${owner}, but the name, peer URLs and other members ${advice.moveOrForce.operator}`,
    78,
  );
}
