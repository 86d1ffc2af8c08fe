import type { Example } from '../harness/example.ts';
import { counters } from './counters.ts';
import { nodePrograms } from './nodes.ts';
import { programs } from './programs.ts';
import { groupQueue, observers } from './queue.ts';
import { repeatedInGroup, repeatedOnMembers } from './repetitions.ts';

/** The examples besides the leader tasks of members, by what they open. A run on nodes takes about four times as long. */
export const onMembers: readonly Example[] = [observers, ...counters, repeatedOnMembers, ...programs];
export const onNodes: readonly Example[] = [groupQueue, ...nodePrograms, repeatedInGroup];
