import { ConsensusError, isFailure } from '@quorate/interface';
import type { Apply } from '../apply/apply.ts';
import type { Member } from '../member.ts';
import { barrierRequest } from '../reads/reads.ts';
import type { Reads } from '../reads/reads.ts';
import type { CapturedState, CaptureDone } from './captured-state.ts';

/** Opens snapshots of the state machine for backups. */
export class StateCapture<M> {
  /** Counts how often a peer's snapshot has replaced the state, which invalidates all open captures. */
  replacements = 0;
  private readonly member: Member<M>;
  private readonly apply: Apply<M>;
  private readonly reads: Reads<M>;

  constructor(member: Member<M>, apply: Apply<M>, reads: Reads<M>) {
    this.member = member;
    this.apply = apply;
    this.reads = reads;
  }

  begin(consistency: 'linearizable' | 'local', deadlineMs: number, done: CaptureDone, evenIfJoining: boolean): void {
    const finish = (error?: ConsensusError): void => {
      const result = error ?? this.open(evenIfJoining);
      if (result instanceof ConsensusError) done(result, undefined);
      else done(undefined, result);
    };
    // Do not use a local read here, because after a restart that waits for the peers. A backup is needed most when the peers are
    // gone.
    if (consistency === 'local') finish();
    else this.reads.query({ request: barrierRequest, deadlineMs, receiver: finish, token: 0 }, consistency);
  }

  private open(evenIfJoining: boolean): CapturedState | ConsensusError {
    const { member, apply, replacements } = this;
    if (member.state !== 'running')
      return member.error(member.notRunningCode, `this member is ${member.state}. Ask another member.`, 'not-applied');
    if (member.joining && !evenIfJoining)
      return member.error(
        'E_NOT_READY',
        'this member is still joining and does not have all data yet. Ask another member.',
        'not-applied',
      );
    const reader = member.machine.snapshot();
    const unreadable = "the state machine's snapshot failed. The member's log has the cause.";
    if (reader === undefined) return member.error('E_STATE_MACHINE', unreadable, 'not-applied');
    let isOpen = true;
    return {
      index: apply.visible,
      ordinal: apply.midCommand ? apply.ordinal - 1 : apply.ordinal,
      clusterMs: apply.clusterMs,
      version: reader.version,
      versionInForce: member.versionInForce,
      next: (maxBytes) => {
        if (!isOpen) throw member.error('E_ABORTED', 'the backup was closed before it was read to the end.', 'not-applied');
        if (this.replacements !== replacements)
          throw member.error('E_NOT_READY', "a peer's snapshot replaced the state during the backup. Try again.", 'not-applied');
        const chunk = reader.next(maxBytes);
        if (isFailure(chunk)) throw member.error('E_STATE_MACHINE', chunk.text, 'not-applied');
        return chunk;
      },
      close: () => {
        if (isOpen) reader.close();
        isOpen = false;
      },
    };
  }
}
