import { invariant } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import type { MemberRuntime } from '../member-runtime.ts';
import type { Replica } from '../replica.ts';
import { ResourcePool, type SharedResources } from '../sharing/shared-resources.ts';
import type { UserTime } from './user-time.ts';

/** Returns what limits and measures users' code on a replica. A replica that `createReplica` did not make has nothing. */
export function userTimeOf(replica: Replica): UserTime | undefined {
  return (replica as Partial<MemberRuntime<unknown>>).parts?.member.userTime;
}

/** Returns what limits and measures users' code on a node. */
export function sharedUserTime(shared: SharedResources, host: Host): UserTime {
  invariant(shared instanceof ResourcePool, 'only the result of shareResources has a time budget');
  return shared.userTime(host);
}
