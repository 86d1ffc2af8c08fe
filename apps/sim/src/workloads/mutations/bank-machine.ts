import { decodeText, invariant } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import { defineState } from '@quorate/member';
import type { Output } from '@quorate/member';
import { plainMachine, wholeState } from '@quorate/member/internal';
import type { PlainMachine } from '@quorate/member/internal';
import { emptyBank, pay, upgrade } from './bank.ts';
import type { Bank, Order, Receipt } from './bank.ts';
import { additions, dueEdit, requireFields, useFields } from './program/edits.ts';

/** The code that one process runs. */
export interface Release {
  readonly version: number;
  readonly hasCommands: boolean;
  /** The position in `additions` of what `initial` has beyond the empty bank. */
  readonly edit?: number;
  readonly initialVersion?: number;
  /** True if the log may hold commands, which every release must run alike. */
  readonly isDeterministic?: boolean;
}

export type BankMachine = PlainMachine<Bank> & { stateHash(): number };

/** What a payment that succeeds emits. */
export interface PaidEvent {
  readonly revision: number;
}

/** A refusal names the location of its error. That location differs in the bundle, where a seed would then not replay. */
const stack = 'RangeError\n    at pay (bank.js:10:1)';

/** Returns the state machine of one process, which has its own fee. */
export function bankMachine(random: () => number, release: Release): BankMachine {
  const { version, hasCommands, isDeterministic = false, initialVersion = 1 } = release;
  const fee = Math.floor(random() * 10);
  const payAtRandom = (bank: Bank, order: Order, atMs: number): Receipt => {
    const edit = dueEdit(release, bank);
    useFields(edit, bank, order);
    const receipt = pay(bank, { ...order, fee, draw: random(), atMs, ...(edit > 0 && { edit }) });
    if (receipt.isRefused) throw Object.assign(new RangeError('the payment was refused'), { receipt, stack });
    return receipt;
  };
  const functions = {
    pay(bank: Bank, { order }: { order: Order }, stamp: Stamp, out: Output): Receipt {
      invariant(
        (stamp.version ?? 1) > 1 === (bank.upgradedAt !== undefined),
        'the state must have the shape of the active version',
      );
      const receipt = (isDeterministic ? payAlike : payAtRandom)(bank, order, stamp.wallMs);
      if (!receipt.isRefused) out.emit({ revision: bank.revision } satisfies PaidEvent);
      return receipt;
    },
    // The event makes the patch as large as the command, and tells which command it stands for.
    load: (_bank: Bank, command: object, _stamp: Stamp, out: Output) => out.emit(command),
  };
  const initial: Bank = { ...emptyBank, ...additions[release.edit ?? 0] };
  if (initialVersion > 1) upgrade(initial);
  const common = { name: 'bank', initial, initialVersion, minVersion: 1, version, ...(version > 1 && { upgrade }) };
  const state = hasCommands ? defineState({ ...common, commands: functions }) : defineState({ ...common, mutations: functions });
  return checkingReads(plainMachine(state) as BankMachine, release);
}

/** A client cannot tell which release has answered its read, so the process itself checks that the answer has its fields. */
function checkingReads(machine: BankMachine, release: Release): BankMachine {
  const read = machine.read?.bind(machine);
  if (read === undefined || (release.edit ?? 0) === 0) return machine;
  machine.read = (request) => {
    const bank = JSON.parse(decodeText(machine.query(wholeState)) ?? '') as Bank;
    requireFields(dueEdit(release, bank), bank);
    return read(request);
  };
  return machine;
}

/** A command keeps the changes that precede an exception, so the payment is tried on a copy, and a refusal is returned. */
function payAlike(bank: Bank, order: Order, atMs: number): Receipt {
  const payment = { ...order, fee: order.call % 7, draw: (order.call % 11) / 11, atMs };
  const trial = pay(JSON.parse(JSON.stringify(bank)) as Bank, payment);
  return trial.isRefused ? trial : pay(bank, payment);
}
