import { checkBytes } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { checkCommandId } from '@quorate/interface/internal';
import type { AppliedState } from '../apply/applied-state.ts';
import { envelopeKinds } from '../apply/envelope.ts';
import type { CommandId } from '../apply/envelope.ts';
import type { Uses } from '../components.ts';
import type { Member } from '../member.ts';
import type { ExecuteOptions } from '../replica-facade.ts';
import type { Done } from '../replica.ts';
import type { Proposals } from './proposals.ts';
import type { TenureManager } from './tenure-manager.ts';

interface CallerParts<M> {
  readonly member: Member<M>;
  readonly apply: AppliedState;
  readonly proposals: Uses<Proposals<M>, 'submit' | 'refusals'>;
  readonly tenures: Readonly<TenureManager<M>>;
}

/** Submits the commands of `execute`, which may have an id, belong to a leader task, or be aborted. */
export class CallerCommands<M> {
  private readonly parts: CallerParts<M>;

  constructor(parts: CallerParts<M>) {
    this.parts = parts;
  }

  /** Implements `ReplicaHooks.execute`. */
  submit(command: Uint8Array, deadlineMs: number, options: ExecuteOptions | undefined, done: Done, slackMs?: number): () => void {
    const { member, proposals, tenures } = this.parts;
    const text = options?.id;
    checkBytes(command, 'command');
    checkCommandId(text);
    const tenure = options?.signal ? tenures.tenureOf(options.signal) : undefined;
    if (tenure !== undefined && !tenures.isRunning(tenure)) {
      done(member.error('E_NOT_LEADER', 'the tenure of this leader task is over.', 'not-applied'), undefined);
      return () => {};
    }
    const id = text === undefined ? undefined : { text, checksum: member.options.host.crc32(command, 0) };
    const unkeyed = tenure === undefined ? envelopeKinds.command : envelopeKinds.tenureCommand;
    const answer: Done = id === undefined ? done : (error, result) => this.answerOnce(id, error, result, done);
    const receiver = tenure === undefined ? answer : tenures.watched(tenure, options?.timeoutMs !== undefined, answer);
    const sequence = proposals.submit({
      kind: id === undefined ? unkeyed : envelopeKinds.idCommand,
      command,
      position: undefined,
      number: tenure ?? 0,
      id,
      isFenced: tenure !== undefined,
      deadlineMs,
      slackMs,
      receiver,
      token: 0,
    });
    return () => {
      if (proposals.refusals.withdraw(sequence) && tenure !== undefined) tenures.abandoned(tenure);
    };
  }

  /** A repeated command must not fail where its first attempt has succeeded, for example because the state has become full. */
  private answerOnce(id: CommandId, error: ConsensusError | undefined, result: Uint8Array | undefined, done: Done): void {
    const { apply } = this.parts;
    // The error E_STATE_MACHINE with an unknown outcome reports an invalid reply of the first attempt.
    const isFinal = error === undefined || (error.code === 'E_STATE_MACHINE' && error.outcome === 'unknown');
    const first =
      isFinal || this.parts.member.wrongState !== undefined ? undefined : apply.commandIds.find(id.text, apply.clusterMs);
    if (first?.reply !== undefined && first.checksum === id.checksum) done(undefined, first.reply.slice());
    else done(error, result);
  }
}
