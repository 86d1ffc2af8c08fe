import { argumentError, ConsensusError, describeValue } from '@quorate/interface';
import { imposeState } from '@quorate/member/internal';
import type { CallOptions, ReplicaStatus } from '@quorate/replica';
import { groupNamed, refusal } from '../admin/lookups.ts';
import type { NodeContext } from '../node/node-context.ts';

/** The part of a node's status that concerns the comparison of states. */
export interface DivergenceStatus {
  /** The groups with a replica here whose states are known to differ. Absent if there are none. */
  readonly divergence?: readonly (NonNullable<ReplicaStatus['divergence']> & { readonly group: string })[];
}

export function divergenceStatus({ replicas }: NodeContext): DivergenceStatus {
  const divergence = [...replicas.all()].flatMap(({ state, replica, machine, description }) => {
    const found = state === 'running' && machine?.compareStates === true ? replica?.status().divergence : undefined;
    return found === undefined ? [] : [{ group: description.name, ...found }];
  });
  return divergence.length === 0 ? {} : { divergence };
}

export async function imposeGroupState(context: NodeContext, name: string, options: CallOptions | undefined): Promise<void> {
  if (typeof name !== 'string') throw argumentError(`the name of a group must be a string, got ${describeValue(name)}.`);
  const group = groupNamed(context, name);
  if (group instanceof ConsensusError) throw group;
  const replica = context.replicas.of(group.id)?.replica;
  if (replica === undefined)
    throw refusal('E_NOT_MEMBER', `this node runs no replica of the group ${name}. Call the node whose state is to be kept.`);
  await imposeState(replica, context.host, options);
}
