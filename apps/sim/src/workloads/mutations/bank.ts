import type { Stamp } from '@quorate/interface';
import { defineState } from '@quorate/member';
import type { Output } from '@quorate/member';
import { plainMachine } from '@quorate/member/assembly';

/** What a caller asks for. Each call has its own number. */
export interface Order {
  readonly call: number;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

/** An order, with the inputs that only the process which ran it had. */
export interface Payment extends Order {
  readonly fee: number;
  readonly draw: number;
  readonly atMs: number;
}

export interface Bank {
  /** The number of payments that have succeeded. */
  revision: number;
  accounts: Record<string, { balance: number }>;
  /** The latest payments, oldest first. */
  recent: Payment[];
}

/** The reply of a payment, or the field `receipt` of its error. It names the revision on which the payment ran. */
export interface Receipt {
  readonly payment: Payment;
  readonly revision: number;
  readonly balance: number;
  readonly isRefused: boolean;
}

export const emptyBank: Bank = { revision: 0, accounts: {}, recent: [] };
export const openingBalance = 100;
const maxRecent = 4;
/** A refusal names the location of its error. That location differs in the bundle, where a seed would then not replay. */
const stack = 'RangeError\n    at pay (bank.js:10:1)';

/** Changes the bank, even if the payment is refused. Members run it on a draft, and the checker runs it on a plain copy. */
export function pay(bank: Bank, payment: Payment): Receipt {
  const { from, to, amount, fee, draw } = payment;
  const revision = bank.revision++;
  bank.recent.push(payment);
  const source = (bank.accounts[from] ??= { balance: openingBalance });
  source.balance -= amount + fee;
  const receipt = { payment, revision, balance: source.balance, isRefused: source.balance < 0 || draw < 0.1 };
  if (receipt.isRefused) return receipt;
  const target = bank.accounts[to];
  if (target === undefined) bank.accounts = { ...bank.accounts, [to]: { balance: amount } };
  else target.balance += amount;
  // A closed account opens again with new money, so the fees never drain the bank.
  if (draw > 0.8 || source.balance < openingBalance / 4) Reflect.deleteProperty(bank.accounts, from);
  if (fee % 2 === 0) bank.recent = bank.recent.slice(-maxRecent);
  else if (bank.recent.length > maxRecent) bank.recent.shift();
  return receipt;
}

/** Returns the state machine of one process, which has its own fee. */
export function bankMachine(
  random: () => number,
): ReturnType<typeof plainMachine<Bank, never, unknown>> & { stateHash(): number } {
  const fee = Math.floor(random() * 10);
  const machine = plainMachine(
    defineState({
      name: 'bank',
      initial: emptyBank,
      mutations: {
        pay(bank, { order }: { order: Order }, { wallMs }) {
          const receipt = pay(bank, { ...order, fee, draw: random(), atMs: wallMs });
          if (receipt.isRefused) throw Object.assign(new RangeError('the payment was refused'), { receipt, stack });
          return receipt;
        },
        // The event makes the patch as large as the command, and tells which command it stands for.
        load: (_bank, command: object, _stamp: Stamp, out: Output) => out.emit(command),
      },
    }),
  );
  return machine as typeof machine & { stateHash(): number };
}

/** Returns the last event of a patch, or its answer if it has no events. */
export function lastLine(patch: Uint8Array): Uint8Array {
  return patch.subarray(patch.lastIndexOf(0x0a) + 1);
}
