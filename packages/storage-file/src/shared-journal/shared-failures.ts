import { failure, lostData, lostNodeAdvice, lostReplicaAdvice } from '@quorate/interface';
import type { Failure, MemberId } from '@quorate/interface';

/** Gives a failure about lost data the advice for a whole node. */
export function adviseNode(failed: Failure): Failure {
  return withLostAdvice(failed, lostNodeAdvice);
}

/** Gives a failure about lost data the advice for one replica of a node. */
export function adviseReplica(failed: Failure): Failure {
  return withLostAdvice(failed, lostReplicaAdvice);
}

/** The failure for a journal that has lost the section which created a replica. */
export function undescribed(directory: string, member: MemberId): Failure {
  const what = `the journal has records of replica ${member}, but not its description (directory ${directory})`;
  return adviseNode(lostData('E_JOURNAL_CORRUPT', `${what}.`));
}

function withLostAdvice(failed: Failure, advice: string): Failure {
  const { code, reason, fact = '', exit } = failed;
  return reason === 'lost-data' ? failure(code, { fact, advice }, exit) : failed;
}
