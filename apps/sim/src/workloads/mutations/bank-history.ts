import type { Ledger } from '@quorate/simulator';
import { emptyBank, pay, upgrade } from './bank.ts';
import type { Bank, Receipt } from './bank.ts';

/**
 * Checks states and answers against the same payments on plain objects. Every answer, also a refusal, names the revision that it saw. The
 * history is linearizable if that revision explains the answer, and is at least the `floor` at the start of the call.
 */
export class BankHistory {
  /** The highest revision that a caller has seen. */
  floor = 0;
  private readonly ledger: Pick<Ledger, 'violate'>;
  /** The JSON of the bank at each revision. */
  private readonly states = [JSON.stringify(emptyBank)];
  /** The JSON of each call's receipt. */
  private readonly receipts = new Map<number, string>();
  private readonly answers: { readonly call: number; readonly receipt: Receipt }[] = [];
  private readonly applied = new Set<number>();
  private readonly refused = new Set<number>();
  private lastToken = 0;

  constructor(ledger: Pick<Ledger, 'violate'>) {
    this.ledger = ledger;
  }

  /** Checks the state of a member after an entry or a snapshot. */
  reached(member: number, bank: Bank): void {
    this.noteUpgrade(bank);
    if (bank.revision === this.states.length) this.extend(bank);
    const [text, expected] = [JSON.stringify(bank), this.states[bank.revision]];
    if (text !== expected)
      this.ledger.violate(
        'equal-states',
        `member ${member} has ${text}, but the payments give ${expected ?? 'no such revision'}`,
      );
  }

  answered(call: number, floor: number, receipt: Receipt): void {
    const { revision, isRefused } = receipt;
    this.answers.push({ call, receipt });
    this.saw(`call ${call}`, floor, revision);
    if (isRefused) this.notApplied(call);
    else this.floor = Math.max(this.floor, revision + 1);
  }

  /** Checks that the applied payments explain each answer, and that all attempts of a call got the same. */
  check(): void {
    const wrong = this.answers.find(({ call, receipt }) => {
      const { payment, revision, isRefused } = receipt;
      const before = isRefused && !this.receipts.has(payment.call) ? this.bankAt(revision) : undefined;
      if (before !== undefined) this.receipts.set(payment.call, JSON.stringify(pay(before, payment)));
      return JSON.stringify(receipt) !== this.receipts.get(call);
    });
    if (wrong !== undefined) this.ledger.violate('linearizable', `the applied payments do not explain ${JSON.stringify(wrong)}`);
  }

  read(floor: number, text: string): void {
    const bank = JSON.parse(text) as Bank;
    const { revision } = bank;
    this.noteUpgrade(bank);
    if (text !== this.states[revision]) this.ledger.violate('linearizable', `a read returned ${text}, which was never applied`);
    this.saw('a read', floor, revision);
  }

  notApplied(call: number): void {
    this.refused.add(call);
    this.checkOutcome(call);
  }

  /** Notes that a leader task has begun. The leader has applied all entries of earlier tenures by then. */
  tenureBegan(token: number): void {
    this.lastToken = Math.max(this.lastToken, token);
  }

  private noteUpgrade({ upgradedAt }: Bank): void {
    const bank = upgradedAt === this.states.length ? this.bankAt(upgradedAt - 1) : undefined;
    if (bank === undefined || bank.upgradedAt !== undefined) return;
    upgrade(bank);
    this.states.push(JSON.stringify(bank));
  }

  private extend({ revision, recent }: Bank): void {
    const [bank, payment] = [this.bankAt(revision - 1), recent.at(-1)];
    if (bank === undefined || payment === undefined) return;
    const receipt = pay(bank, payment);
    if (receipt.isRefused) return;
    if (this.applied.has(payment.call)) this.ledger.violate('exactly-once', `call ${payment.call} was applied twice`);
    if (payment.token !== undefined && payment.token < this.lastToken)
      this.ledger.violate(
        'fenced-tasks',
        `call ${payment.call} of tenure ${payment.token} took effect in tenure ${this.lastToken}`,
      );
    this.states.push(JSON.stringify(bank));
    this.receipts.set(payment.call, JSON.stringify(receipt));
    this.applied.add(payment.call);
    this.checkOutcome(payment.call);
  }

  private checkOutcome(call: number): void {
    if (this.applied.has(call) && this.refused.has(call))
      this.ledger.violate('linearizable', `call ${call} was applied, although it failed as not applied`);
  }

  private saw(what: string, floor: number, revision: number): void {
    if (revision < floor)
      this.ledger.violate('linearizable', `${what} saw revision ${revision}, but an earlier call had seen ${floor}`);
    this.floor = Math.max(this.floor, revision);
  }

  private bankAt(revision: number): Bank | undefined {
    const text = this.states[revision];
    return text === undefined ? undefined : (JSON.parse(text) as Bank);
  }
}
