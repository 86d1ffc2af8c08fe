import { invariant } from '@quorate/interface';
import type { MemberRuntime } from '../member-runtime.ts';
import type { Replica } from '../replica.ts';
import { ResourcePool, type SharedResources } from '../sharing/shared-resources.ts';
import type { Yielding } from './meter.ts';

/** What a node needs to know of its own slowness. */
export interface NodeMeter {
  readonly isYielding: boolean;
  readonly yielding: Yielding | undefined;
  onPeriod: (() => void) | undefined;
}

/** Makes the replicas of a node report to the meter of its directory's replica, so that the node is judged as a whole. */
export function shareMeter(directory: Replica, shared: SharedResources): NodeMeter {
  invariant(shared instanceof ResourcePool, 'only the result of shareResources has a meter');
  shared.meter = (directory as Partial<MemberRuntime<unknown>>).parts?.member.meter ?? shared.meter;
  return shared.meter;
}
