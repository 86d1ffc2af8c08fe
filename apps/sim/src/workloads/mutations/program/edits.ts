import { invariant } from '@quorate/interface';
import type { Ledger } from '@quorate/simulator';
import type { MutationMark } from '../../../coverage.ts';
import type { Release } from '../bank-machine.ts';
import type { Bank, Order } from '../bank.ts';

/** A bank with the fields that edits of `initial` add. */
export interface EditedBank extends Bank {
  gift?: number;
  terms?: { rate: number; cap?: number; coupon?: number };
}

/** What each edit adds to `initial`. Every default is the number of its edit, so a value tells which code has stored it. */
export const additions: readonly Pick<EditedBank, 'gift' | 'terms'>[] = [
  {},
  { gift: 1, terms: { rate: 1 } },
  { gift: 2, terms: { rate: 2, cap: 2, coupon: 2 } },
];

/** Each field with the first edit that has it. Some payments delete the fields that may be spent. */
const fields = [
  { name: 'gift', since: 1, canBeSpent: true, of: (bank: EditedBank) => bank.gift },
  { name: 'terms.rate', since: 1, canBeSpent: false, of: (bank: EditedBank) => bank.terms?.rate },
  { name: 'terms.cap', since: 2, canBeSpent: false, of: (bank: EditedBank) => bank.terms?.cap },
  { name: 'terms.coupon', since: 2, canBeSpent: true, of: (bank: EditedBank) => bank.terms?.coupon },
];

const spends = ({ call }: Order): boolean => call % 16 === 0;

/** Returns the edit whose fields a release must find. Its defaults wait until the bank has the shape of `initialVersion`. */
export function dueEdit({ edit = 0, initialVersion = 1 }: Release, bank: Bank): number {
  return initialVersion > 1 && bank.upgradedAt === undefined ? 0 : edit;
}

/** Throws if code with this edit finds a field missing that nothing deletes. */
export function requireFields(edit: number, bank: EditedBank): void {
  for (const { name, since, canBeSpent, of } of fields)
    invariant(since > edit || canBeSpent || of(bank) !== undefined, `code with the edit must find ${name}`);
}

/** The part of a mutation that uses the fields of its edit. */
export function useFields(edit: number, bank: EditedBank, order: Order): void {
  requireFields(edit, bank);
  if (edit >= 1 && spends(order)) delete bank.gift;
  if (edit >= 2 && spends(order)) delete bank.terms?.coupon;
}

/** Checks that a field keeps the value which the first payment with its edit has seen, until a payment deletes it for good. */
export class StoredFields {
  private readonly ledger: Pick<Ledger, 'violate'>;
  private readonly count: (mark: MutationMark) => void;
  /** `from` and `until` are revisions. */
  private readonly stored = new Map<string, { readonly value: number | 'present'; readonly from: number; until: number }>();

  constructor(ledger: Pick<Ledger, 'violate'>, count: (mark: MutationMark) => void) {
    this.ledger = ledger;
    this.count = count;
  }

  /** Returns the bank without these fields, for the other checks. `edit` is that of the code which sees the bank, if it is known. */
  check(who: string, seen: EditedBank, edit?: number): Bank {
    const [{ gift: _gift, terms: _terms, ...bank }, payment] = [seen, seen.recent.at(-1)];
    for (const { name, since, canBeSpent, of } of fields) {
      const [value, isUsed] = [of(seen), (payment?.edit ?? 0) >= since];
      if (isUsed && !this.stored.has(name))
        this.stored.set(name, { value: value ?? 'present', from: seen.revision, until: Infinity });
      const known = this.stored.get(name);
      if (known === undefined || seen.revision < known.from) continue;
      if (isUsed && canBeSpent && payment && spends(payment)) known.until = Math.min(known.until, seen.revision);
      const expected = seen.revision < known.until ? known.value : undefined;
      if (value !== expected)
        this.ledger.violate(
          'equal-states',
          `${who} has ${name} ${value} at revision ${seen.revision}, but it must be ${expected}`,
        );
      if (edit === undefined || edit === expected) continue;
      if (edit < since) this.count('new field seen by older code');
      else this.count(expected === undefined ? 'deleted field stayed deleted' : 'value kept against another default');
    }
    return bank;
  }
}
