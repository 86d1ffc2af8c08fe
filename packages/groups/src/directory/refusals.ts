import { maxGroups } from './commands.ts';
import type { Refusal } from './commands.ts';

export const noGroup: Refusal = {
  code: 'E_NO_GROUP',
  text: 'the group has been dropped or replaced. List the groups to see which exist.',
};
export const noNode: Refusal = {
  code: 'E_NOT_MEMBER',
  text: 'the node has been removed or has not announced itself yet. List the nodes.',
};
export const outdated: Refusal = {
  code: 'E_CHANGE_IN_PROGRESS',
  text: 'the group has changed meanwhile. List the groups, and try again.',
};
export const tooManyGroups: Refusal = {
  code: 'E_TOO_LARGE',
  text: `a cluster has at most ${maxGroups} groups. Drop some first.`,
};
/** The refusal of anything that needs version 2 of the directory before that is active. */
export const olderNodes: Refusal = {
  code: 'E_VERSION',
  text: 'not all nodes support this yet. Start every node with this release, or remove those that are gone, and try again.',
};
export const partitionOnly: Refusal = {
  code: 'E_USAGE',
  text: 'groups named partition/… belong to spaces. They cannot be created, dropped, placed, backed up, restored or revived singly, because that would break transactions. Use the calls for spaces, or another name.',
};
