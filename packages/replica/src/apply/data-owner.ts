import { isFailure, machineMismatch, payloadOf } from '@quorate/interface';
import type { EntryBatch, MachineName, Recovered } from '@quorate/interface';
import { EnvelopeReader, envelopeKinds, timePosition } from './envelope.ts';
import { readsDataOf } from '../deploys/application.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';

/** The size of each journal read while searching for the first commands. */
const readBytes = 256 * 1024;

/**
 * Makes sure that a data directory belongs to this service and state machine. New directories record their owner, but those of
 * older releases do not. Such a directory is refused, before anything is written, if its snapshot or first commands belong to
 * another state machine. Otherwise the owner is recorded once the content has been applied.
 */
export class DataOwner<M> {
  private readonly member: ReplicaContext<M>;
  private readonly reader = new EnvelopeReader();
  /** True if the snapshot or the commands prove that the data belongs to this state machine. */
  private isOwnerProven = false;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  get own(): MachineName {
    const { service, stateMachine } = this.member.options;
    return { service, name: stateMachine.name };
  }

  /** Checks the recovered data. Called before this member writes anything or connects to a peer. */
  examine(recovered: Recovered, done: () => void): void {
    const { options, identity } = this.member;
    const { stateMachine } = options;
    const written = recovered.snapshot?.stateMachine;
    if (written !== undefined && !readsDataOf(stateMachine, written)) throw this.refusal(`the state machine ${written}`);
    this.isOwnerProven = written !== undefined;
    if (identity?.machine !== undefined || stateMachine.recognizes === undefined) return done();
    this.inspectRun(recovered, 0, done);
  }

  /** Reads the log run by run, until it finds commands to show to the state machine. */
  private inspectRun(recovered: Recovered, position: number, done: () => void): void {
    const { member } = this;
    const run = recovered.runs[position];
    if (run === undefined) return done();
    member.options.storage.journal.read(run, readBytes, (entries) =>
      member.post(() => {
        if (isFailure(entries)) throw new MemberStop(entries);
        const known = entries === 'compacted' ? [] : this.commandsIn(entries);
        if (known.length === 0) return this.inspectRun(recovered, position + 1, done);
        // A single unrecognised command may be garbage from a client. Only if none is recognised does the data belong to another
        // state machine.
        if (!known.includes(true)) throw this.refusal('another program');
        this.isOwnerProven = true;
        done();
      }),
    );
  }

  /** Returns, for each command in the entries, whether the state machine recognises it. */
  private commandsIn(entries: readonly EntryBatch[]): readonly boolean[] {
    const { reader, member } = this;
    const known: boolean[] = [];
    for (const batch of entries) {
      if (batch.kind !== 'command') continue;
      for (let index = batch.first; index < batch.first + batch.count; index++) {
        const payload = payloadOf(batch, index);
        const isCommand = reader.read(payload) === 'ok' && carriesCommand.has(reader.kind);
        if (isCommand && reader.session !== timePosition.session) known.push(member.machine.recognizes(reader.command()));
      }
    }
    return known;
  }

  /** Records the owner in the data directory. Called after the recovered entries have been applied. */
  claim(): void {
    const { member, own } = this;
    const { storage } = member.options;
    if (!this.isOwnerProven || member.identity?.machine !== undefined || storage.rememberMachine === undefined) return;
    storage.rememberMachine(own, (problem) =>
      member.post(() => {
        if (problem !== undefined) throw new MemberStop(problem);
        member.amendIdentity({ machine: own });
      }),
    );
  }

  private refusal(whose: string): MemberStop {
    return new MemberStop(machineMismatch('the data directory', whose, this.own));
  }
}

const carriesCommand: ReadonlySet<number> = new Set([
  envelopeKinds.command,
  envelopeKinds.sessionCommand,
  envelopeKinds.tenureCommand,
  envelopeKinds.idCommand,
  envelopeKinds.keptIdCommand,
]);
