import { ConsensusError } from '@quorate/interface';
import type { ConsensusErrorCode } from '@quorate/interface';
import type { NodeContext, Until } from '@quorate/groups/assembly';
import { maxResultBytes, maxWrittenBytes } from './limits.ts';

/** Receives either an error or a result. */
export type Done<Result> = (error: ConsensusError | undefined, result?: Result) => void;

/** Returns the error of a call that has changed nothing. */
export function notApplied(code: ConsensusErrorCode, text: string): ConsensusError {
  return new ConsensusError(code, text, 'not-applied');
}

export function stopped(): ConsensusError {
  return notApplied('E_STOPPED', 'this node is closed or has failed. Call another node.');
}

/** Returns why a call gives up waiting for a key. */
export function gaveUp({ isCanceled }: Until, { terms }: NodeContext): ConsensusError {
  if (isCanceled?.() === true) return notApplied('E_ABORTED', 'the caller stopped waiting.');
  const text = 'a key stayed locked by other transactions, or on its way to another partition, until the timeout.';
  return notApplied(
    'E_CONFLICT',
    `${text} Try again. If that does not help, look for a partition without a quorum in ${terms.groupList}.`,
  );
}

/** Returns the error for a reply after which another attempt would not help. */
export function finalError(reply: 'shut' | 'full' | 'too-large'): ConsensusError {
  if (reply === 'shut')
    return notApplied('E_NO_SPACE', 'the space has been dropped. If there is a new one of its name, call openSpace again.');
  if (reply === 'full')
    return notApplied(
      'E_QUOTA',
      'a node of the partition is above its quota or its memory limit, or has a full disk (see isFull in listNodes). Delete records, add nodes, or raise quotaBytes or its memory or disk space.',
    );
  const limits = `return at most ${maxResultBytes} bytes and write at most ${maxWrittenBytes}`;
  return notApplied('E_TOO_LARGE', `the steps in one partition may ${limits}. Split the call.`);
}
