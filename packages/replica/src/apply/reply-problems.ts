import type { ConsensusError } from '@quorate/interface';
import type { ReplicaContext } from '../replica-context.ts';

/** A member whose state is wrong knows neither the right reply to a command, nor whether any member will keep its effect. */
export function unconfirmed<M>(member: ReplicaContext<M>): ConsensusError | undefined {
  const text = member.wrongState;
  return text === undefined ? undefined : member.error('E_STATE_MACHINE', text, 'unknown');
}

export function invalidReply<M>(member: ReplicaContext<M>, problem: string | undefined): ConsensusError | undefined {
  if (problem === undefined) return undefined;
  const text = `apply of the state machine ${member.options.stateMachine.name} ${problem}. The command took effect. Fix the state machine's reply.`;
  return member.error('E_STATE_MACHINE', text, 'unknown');
}
