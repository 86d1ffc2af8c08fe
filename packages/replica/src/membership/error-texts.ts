import { failure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import type { Advice } from '@quorate/runtime/internal';

/** Returns the failure with which a member stops when it learns of its removal. */
export function removedFailure(advice: Advice): Failure {
  return failure(
    'E_REMOVED',
    `this member was removed from the cluster, and its id cannot be used again. ${advice.addAndStart}`,
    78,
  );
}

/** Returns the startup failure if neither the options nor the log name a voter. */
export function unknownGenesis(advice: Advice): Failure {
  return failure('E_CLUSTER_ID', `the data directory does not record the cluster’s members yet. ${advice.repeatFirstStart}`, 78);
}

/**
 * Returns the startup failure for a name that belongs to another member. The operator has probably mixed up the data directories.
 */
export function nameTaken(name: string, owner: string, advice: Advice): Failure {
  if (owner === '')
    return failure(
      'E_MEMBER_ID',
      `the cluster already has a member named ${name}. Remove that member and empty this directory, or ${advice.anotherName}.`,
      78,
    );
  return failure(
    'E_MEMBER_ID',
    `the data directory belongs to ${owner}, and ${name} is another member. ${advice.correctDirectoryOrName}.`,
    78,
  );
}

/**
 * Returns the startup failure for flags that have nothing in common with the data directory. The directory is probably a copy,
 * which must not join the original's cluster.
 */
export function unrelatedDirectory(owner: string, advice: Advice): Failure {
  return failure(
    'E_MEMBER_ID',
    `the data directory belongs to ${owner}, but the name, peer URLs and other members ${advice.moveOrForce}`,
    78,
  );
}
