/** What a caller asks for. Each call has its own number. */
export interface Order {
  readonly call: number;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
  /** Makes the bank keep a memo of the call, so that the state grows, or drop all memos. */
  readonly memo?: 'keep' | 'drop';
  /** The fencing token of the leader task that has sent the order. */
  readonly token?: number;
}

/** An order, with the inputs that only the process which ran it had. */
export interface Payment extends Order {
  readonly fee: number;
  readonly draw: number;
  readonly atMs: number;
  /** The edit of `initial` whose fields the payment has used. */
  readonly edit?: number;
}

export interface Bank {
  /** The number of payments that have succeeded, and of upgrades. */
  revision: number;
  accounts: Record<string, { balance: number }>;
  /** The latest payments, oldest first. */
  recent: Payment[];
  memos?: { readonly call: number }[];
  /** The revision that the upgrade has made. */
  upgradedAt?: number;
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

/** Changes the bank, even if the payment is refused. Members run it on a draft, and the checker runs it on a plain copy. */
export function pay(bank: Bank, payment: Payment): Receipt {
  const { from, to, amount, fee, draw } = payment;
  const revision = bank.revision++;
  bank.recent.push(payment);
  const source = (bank.accounts[from] ??= { balance: openingBalance });
  source.balance -= amount + fee;
  const receipt = { payment, revision, balance: source.balance, isRefused: source.balance < 0 || draw < 0.1 };
  if (receipt.isRefused) return receipt;
  if (payment.memo === 'keep') bank.memos = [...(bank.memos ?? []), { call: payment.call }];
  if (payment.memo === 'drop') delete bank.memos;
  const target = bank.accounts[to];
  if (target === undefined) bank.accounts = { ...bank.accounts, [to]: { balance: amount } };
  else target.balance += amount;
  // A closed account opens again with new money, so the fees never drain the bank.
  if (draw > 0.8 || source.balance < openingBalance / 4) Reflect.deleteProperty(bank.accounts, from);
  if (fee % 2 === 0) bank.recent = bank.recent.slice(-maxRecent);
  else if (bank.recent.length > maxRecent) bank.recent.shift();
  return receipt;
}

/** The change of version 2. Running it twice, or at another entry, gives another bank. */
export function upgrade(bank: Bank): void {
  bank.upgradedAt = ++bank.revision;
  for (const account of Object.values(bank.accounts)) account.balance += 1;
}

/** Returns the last event of a patch, or its answer if it has no events. A command has only one line. */
export function lastLine(patch: Uint8Array): Uint8Array {
  return patch.subarray(patch.lastIndexOf(0x0a) + 1);
}
