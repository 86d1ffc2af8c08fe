import { ConsensusError } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import type { AppliedState } from '../apply/applied-state.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { DiskGuard } from '../snapshots/disk-guard.ts';

export interface PrepareParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: AppliedState;
  readonly disk: DiskGuard<M>;
}

/** Returns the command that the leader proposes in place of a caller's, or an error if `prepare` fails or a quota forbids the command. */
export function prepareCommand<M>(
  { member, apply, disk }: PrepareParts<M>,
  command: Uint8Array,
  stamp: Pick<Stamp, 'clusterMs' | 'wallMs'>,
): Uint8Array | ConsensusError {
  const { memory, versionInForce: version } = member;
  const isLimited = memory.isFull || disk.isLimiting;
  const prepares = member.options.stateMachine.prepare !== undefined;
  const prepared = prepares ? member.machine.prepare(command, { version, ...stamp }) : command;
  if (prepared instanceof ConsensusError) return prepared;
  // What `prepare` has changed may come from the state, and would be applied by all members.
  if (prepared !== command && member.wrongState !== undefined) return wrongLeader(member);
  if (isLimited) {
    const next = { version, ordinal: apply.ordinal + 1, index: apply.applied + 1, ...stamp };
    const refusal =
      memory.refusal(prepared, next) ?? disk.refusal(prepared.length, disk.isFull && member.machine.grows(prepared, next));
    if (refusal !== undefined) return refusal;
  }
  return prepared;
}

/** Refuses a command that the leader would have to prepare on a wrong state. */
export function wrongLeader<M>(member: ReplicaContext<M>): ConsensusError {
  return member.error('E_STATE_MACHINE', `The leader reports: ${member.wrongState}`, 'not-applied');
}

/** The leader's refusals of single commands travel as texts. These keep their code, and all others are failures of `prepare`. */
export function keepsCode(code: string | undefined): code is 'E_QUOTA' | 'E_VERSION' | 'E_TIMEOUT' | 'E_ID_USED' {
  return code === 'E_QUOTA' || code === 'E_VERSION' || code === 'E_TIMEOUT' || code === 'E_ID_USED';
}
