import type { ConsensusError } from '@quorate/interface';
import type { Member } from '../member.ts';

/** A member that has failed to apply a patch cannot tell whether any member will keep the effect of a command. */
export function unconfirmed<M>(member: Member<M>): ConsensusError | undefined {
  const text = member.patches?.failure;
  return text === undefined ? undefined : member.error('E_STATE_MACHINE', text, 'unknown');
}

export function invalidReply<M>(member: Member<M>, problem: string | undefined): ConsensusError | undefined {
  if (problem === undefined) return undefined;
  const text = `apply of the state machine ${member.options.stateMachine.name} ${problem}. The command took effect. Fix the state machine's reply.`;
  return member.error('E_STATE_MACHINE', text, 'unknown');
}
