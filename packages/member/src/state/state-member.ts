import { checkCallback, checkCallOptions } from '@quorate/interface';
import type { ReadReport, Stamp } from '@quorate/interface';
import type { CallOptions, MemberCalls, ReadOptions } from '@quorate/replica';
import { closable } from '../disposal.ts';
import type { Closable } from '../disposal.ts';
import type { Member } from '../member.ts';
import type { Execute } from './execute.ts';
import { copyOfAnswer, decodeReply, encodeCommand } from './plain-machine.ts';
import type { PlainMachine } from './plain-machine.ts';
import { readOnly } from './read-only.ts';

/** A running member with a plain-data state. Commands, replies and results of reads must be representable as JSON. */
export interface StateMember<State, Command, Reply, Event extends object = object>
  extends Pick<Member, 'status' | 'transfer' | 'close'>, MemberCalls, Closable {
  /**
   * Replicates a command and resolves with what `apply` returned. Rejects with a `ConsensusError`: `outcome` says whether the command may
   * have taken effect. An error in `apply` gives `E_STATE_MACHINE`.
   */
  execute: Execute<Command, Reply>;
  /**
   * Calls `look` with a read-only view of the state, and resolves with a copy of its result. The state reflects every command
   * that was acknowledged before the call; with `consistency: 'local'`, only those that this member has applied.
   */
  read<Result>(look: (state: State) => Result, options?: ReadOptions): Promise<Result>;
  /** Subscribes to the events of all commands, in log order, as this member applies them. Returns a function that unsubscribes. */
  subscribe(listener: (events: readonly Event[], stamp: Stamp) => void): () => void;
}

const nothing = new Uint8Array(0);

/** Wraps the member that runs `machine`, so that its calls take and return plain data. */
export function stateMemberOf(member: Member, machine: PlainMachine<object>): StateMember<object, unknown, unknown> {
  const { listMembers, reconfigure, addMember, removeMember, promoteMember, updateMember } = member;
  return closable({
    listMembers,
    reconfigure,
    addMember,
    removeMember,
    promoteMember,
    updateMember,
    execute: async (command: unknown, options?: CallOptions) =>
      decodeReply(await member.execute(encodeCommand(command), options)),
    read: async (look, options) => {
      checkCallback(look, 'look');
      checkCallOptions(options, 0);
      // An empty read acts as a barrier: once it completes, the local state is new enough. Commands that are applied before
      // `look` runs only make it newer.
      const reports: ReadReport[] = [];
      await member.read(nothing, options?.onServed ? { ...options, onServed: (report) => reports.push(report) } : options);
      for (const { method } of reports) options?.onServed?.({ method, index: member.status().applied });
      return copyOfAnswer(look(readOnly(machine.state())));
    },
    subscribe: (listener) => member.subscribe(listener),
    status: () => member.status(),
    transfer: (to) => member.transfer(to),
    close: () => member.close(),
  } satisfies Omit<StateMember<object, unknown, unknown>, keyof Closable>);
}
