import { ConsensusError, isFailure } from '@quorate/interface';
import type { AppliedState } from '../apply/applied-state.ts';
import type { GuardedReader } from '../apply/guarded-machine.ts';
import type { Uses } from '../components.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Membership } from '../membership/membership.ts';
import { barrierRequest } from '../reads/reads.ts';
import type { Reads } from '../reads/reads.ts';
import type { Snapshots } from '../snapshots/snapshots.ts';
import type { CapturedState, CaptureDone } from './captured-state.ts';

interface CaptureParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: AppliedState;
  readonly reads: Uses<Reads<M>, 'query'>;
  readonly snapshots: Uses<Snapshots<M>, 'checkpoints'>;
  readonly membership: Uses<Membership<M>, 'joining'>;
}

/** Opens snapshots of the state machine for backups. */
export class StateCapture<M> {
  private readonly parts: CaptureParts<M>;
  private replacements = 0;

  constructor(parts: CaptureParts<M>) {
    this.parts = parts;
  }

  /** Invalidates all open captures, because a peer's snapshot has replaced the state. */
  restored(): void {
    this.replacements += 1;
  }

  begin(consistency: 'linearizable' | 'local', deadlineMs: number, done: CaptureDone, evenIfJoining: boolean): void {
    const answer = (result: CapturedState | ConsensusError): void =>
      result instanceof ConsensusError ? done(result, undefined) : done(undefined, result);
    const finish = (error?: ConsensusError): void => {
      const refusal = error ?? this.refusal(evenIfJoining);
      if (refusal === undefined) this.open(deadlineMs, answer);
      else answer(refusal);
    };
    // Do not use a local read here, because after a restart that waits for the peers. A backup is needed most when the peers are
    // gone.
    if (consistency === 'local') finish();
    else this.parts.reads.query({ request: barrierRequest, deadlineMs, receiver: finish, token: 0 }, consistency);
  }

  private refusal(evenIfJoining: boolean): ConsensusError | undefined {
    const { member, membership } = this.parts;
    const notRunning = member.notRunning() ?? member.stateProblem();
    if (notRunning !== undefined) return notRunning;
    if (membership.joining.isActive && !evenIfJoining)
      return member.error(
        'E_NOT_READY',
        'this member is still joining and does not have all data yet. Ask another member.',
        'not-applied',
      );
    return undefined;
  }

  private open(deadlineMs: number, done: (result: CapturedState | ConsensusError) => void): void {
    const { member, apply, snapshots } = this.parts;
    const exports = snapshots.checkpoints?.exports;
    const { visible: index, visibleOrdinal: ordinal, clusterMs } = apply;
    if (exports === undefined) {
      const position = { index, ordinal, clusterMs, version: member.versionInForce, commandIds: apply.commandIds.encode() };
      return done(this.stateOf(position, member.machine.snapshot()));
    }
    return exports.backUp({
      index,
      deadlineMs,
      done: (result) => done(result instanceof ConsensusError ? result : this.stateOf(result.checkpoint, result.reader)),
    });
  }

  private stateOf(
    { index, ordinal, clusterMs, version, tenure, commandIds }: Omit<CapturedState, 'versionInForce' | 'next' | 'close'>,
    reader: GuardedReader | undefined,
  ): CapturedState | ConsensusError {
    const { member } = this.parts;
    const { replacements } = this;
    const unreadable = "the state machine's snapshot failed. The member's log has the cause.";
    if (reader === undefined) return member.error('E_STATE_MACHINE', unreadable, 'not-applied');
    let isOpen = true;
    return {
      index,
      ordinal,
      clusterMs,
      version: reader.version,
      versionInForce: version,
      tenure,
      ...(commandIds && { commandIds }),
      next: (maxBytes) => {
        if (!isOpen) throw member.error('E_ABORTED', 'the backup was closed before it was read to the end.', 'not-applied');
        if (this.replacements !== replacements)
          throw member.error('E_NOT_READY', "a peer's snapshot replaced the state during the backup. Try again.", 'not-applied');
        const chunk = reader.next(maxBytes);
        if (isFailure(chunk))
          throw member.error(chunk.code === 'E_NOT_READY' ? chunk.code : 'E_STATE_MACHINE', chunk.text, 'not-applied');
        return chunk;
      },
      close: () => {
        if (isOpen) reader.close();
        isOpen = false;
      },
    };
  }
}
