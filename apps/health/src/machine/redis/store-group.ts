import type { Step } from '../step.ts';
import type { Group } from './group.ts';

/** The reply to a command for a group: the text of Sentinel's error, such as `ERR Duplicate master name`, or undefined for success. */
export type Refusal = string | undefined;

/** The refusal of a command for an unknown group. */
export const noSuchGroup = 'ERR No such master with that name';

/** The refusal of a decision that was based on an earlier state of its group. */
export const groupHasChanged = 'INPROG The group has changed meanwhile. Check its primary, and try again';

/** Stores a group, and tells the subscribers. */
export function storeGroup({ state, emit }: Step, group: Group): undefined {
  state.redis.set(group);
  emit({ kind: 'redis', name: group.name });
}

/** Returns a number that no group has had as its id or revision. */
export function nextRevision({ state }: Step): number {
  return ++state.redis.index;
}
