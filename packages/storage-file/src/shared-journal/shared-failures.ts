import { failure, lostDataAdvice } from '@quorate/interface';
import type { Failure, MemberId } from '@quorate/interface';
import { sharedStorageAdvice } from '@quorate/interface/internal';

/** Gives a failure about lost data the advice for a whole node. */
export function adviseNode(failed: Failure): Failure {
  return { ...failed, text: failed.text.replace(lostDataAdvice, sharedStorageAdvice.node) };
}

/** Gives a failure about lost data the advice for one replica of a node. */
export function adviseReplica(failed: Failure): Failure {
  return { ...failed, text: failed.text.replace(lostDataAdvice, sharedStorageAdvice.replica) };
}

/** The failure for a journal that has lost the section which created a replica. */
export function undescribed(directory: string, member: MemberId): Failure {
  const what = `the journal has records of replica ${member}, but not its description (directory ${directory})`;
  return failure('E_JOURNAL_CORRUPT', `${what}. ${sharedStorageAdvice.node}`, 65);
}
