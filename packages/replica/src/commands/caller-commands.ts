import { ConsensusError } from '@quorate/interface';
import { checkBytes, checkCommandId } from '@quorate/runtime/internal';
import type { AppliedState } from '../apply/applied-state.ts';
import { envelopeKinds } from '../apply/envelope.ts';
import type { CommandId } from '../apply/envelope.ts';
import { storedReply, usedIdError } from '../apply/repeated-commands.ts';
import { fingerprintOf, hasChecksum } from '../apply/same-command.ts';
import type { Uses } from '../components.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { ExecuteOptions } from '../replica-facade.ts';
import type { Done } from '../replica.ts';
import type { Proposals } from './proposals.ts';
import type { TenureManager } from './tenure-manager.ts';

interface CallerParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: AppliedState;
  readonly proposals: Uses<Proposals<M>, 'submit' | 'refusals'>;
  readonly tenures: Readonly<TenureManager<M>>;
}

/** What a client's call has besides its command. */
interface ClientCall {
  readonly slackMs: number | undefined;
  /** The command before a `clientGuard` has changed it, for example by adding the time. A repetition is recognized by these bytes. */
  readonly sent: Uint8Array;
}

/** Submits the commands of `execute`, which may have an id, belong to a leader task, or be aborted. */
export class CallerCommands<M> {
  private readonly parts: CallerParts<M>;

  constructor(parts: CallerParts<M>) {
    this.parts = parts;
  }

  /** Implements `ReplicaHooks.execute`. */
  submit(
    command: Uint8Array,
    deadlineMs: number,
    options: ExecuteOptions | undefined,
    done: Done,
    client?: ClientCall,
  ): () => void {
    const { member, proposals, tenures } = this.parts;
    const text = options?.id;
    checkBytes(command, 'command');
    checkCommandId(text);
    const tenure = options?.signal ? tenures.tenureOf(options.signal) : undefined;
    if (tenure !== undefined && !tenures.isRunning(tenure)) {
      done(member.error('E_NOT_LEADER', 'the tenure of this leader task is over.', 'not-applied'), undefined);
      return () => {};
    }
    const id = text === undefined ? undefined : this.idOf(text, command, client?.sent ?? command);
    const unkeyed = tenure === undefined ? envelopeKinds.command : envelopeKinds.tenureCommand;
    const answer: Done = id === undefined ? done : this.answeredOnce(id, command, client?.sent ?? command, done);
    const receiver = tenure === undefined ? answer : tenures.watched(tenure, options?.timeoutMs !== undefined, answer);
    const sequence = proposals.submit({
      kind: id === undefined ? unkeyed : envelopeKinds.keptIdCommand,
      command,
      position: undefined,
      number: tenure ?? 0,
      id,
      isFenced: tenure !== undefined,
      deadlineMs,
      slackMs: client?.slackMs,
      receiver,
      token: 0,
    });
    return () => {
      if (proposals.refusals.withdraw(sequence) && tenure !== undefined) tenures.abandoned(tenure);
    };
  }

  private idOf(text: string, command: Uint8Array, sent: Uint8Array): CommandId {
    const { host, stateMachine } = this.parts.member.options;
    return { text, checksum: host.crc32(command, 0), fingerprint: fingerprintOf(sent, stateMachine) };
  }

  /** A repeated command must not fail where its first attempt has succeeded, for example because the state has become full. */
  private answeredOnce(id: CommandId, command: Uint8Array, sent: Uint8Array, done: Done): Done {
    const { member, apply } = this.parts;
    // The caller may reuse its buffer.
    const copy = new Uint8Array(command);
    const isUnchanged = command === sent;
    return (error, result) => {
      // The error E_STATE_MACHINE with an unknown outcome reports an invalid reply of the first attempt.
      const isFinal = error === undefined || (error.code === 'E_STATE_MACHINE' && error.outcome === 'unknown');
      const first = isFinal || member.wrongState !== undefined ? undefined : apply.commandIds.find(id.text, apply.clusterMs);
      if (first === undefined) return done(error, result);
      const hasFingerprint = first.fingerprint !== 0;
      const isSame = hasFingerprint
        ? first.fingerprint === id.fingerprint
        : hasChecksum(copy, member.options.stateMachine, first.checksum);
      // A checksum also covers what a guard has added, so a mismatch then proves nothing.
      if (isSame === false && (hasFingerprint || isUnchanged))
        return done(error?.outcome === 'unknown' ? error : usedIdError(member, id.text), undefined);
      const reply = isSame === true ? storedReply(member, id.text, first) : usedIdError(member, id.text, false);
      return reply instanceof ConsensusError ? done(reply, undefined) : done(undefined, reply);
    };
  }
}
