import { expect, test } from 'vitest';
import { BankHistory } from '../../src/workloads/mutations/bank-history.ts';
import { emptyBank, pay, upgrade } from '../../src/workloads/mutations/bank.ts';
import type { Bank } from '../../src/workloads/mutations/bank.ts';
import { deployObserver } from '../../src/workloads/mutations/program/deploys.ts';

function after(before: Bank, call: number, amount: number) {
  const bank = structuredClone(before);
  return { bank, receipt: pay(bank, { call, from: 'a', to: 'b', amount, fee: 1, draw: 0.5, atMs: 0 }) };
}
const [first, lost] = [after(emptyBank, 1, 10), after(emptyBank, 3, 60)];

test.each<[string, string | undefined, (history: BankHistory) => void]>([
  ['a true refusal', undefined, (history) => history.answered(2, 1, after(first.bank, 2, 95).receipt)],
  ['a refusal after a lost payment', 'linearizable', (history) => history.answered(2, 1, after(lost.bank, 2, 50).receipt)],
  ['a stale refusal', 'linearizable', (history) => history.answered(2, history.floor, after(emptyBank, 2, 200).receipt)],
  ['a stale read', 'linearizable', (history) => history.read(history.floor, JSON.stringify(emptyBank))],
  ['a read of a lost payment', 'linearizable', (history) => history.read(0, JSON.stringify(lost.bank))],
  ['a reply to a lost payment', 'linearizable', (history) => history.answered(3, 0, lost.receipt)],
  ['a wrong outcome', 'linearizable', (history) => history.notApplied(1)],
  ['half of a payment', 'equal-states', (history) => history.reached(1, after(first.bank, 2, 95).bank)],
  ['a second run of a call', 'exactly-once', (history) => history.reached(1, after(first.bank, 1, 10).bank)],
])('%s violates: %s', (_, invariant, act) => {
  const found: string[] = [];
  const history = new BankHistory({ violate: (name) => void found.push(name) });
  history.reached(1, first.bank);
  history.answered(1, 0, first.receipt);
  act(history);
  history.check();
  expect(found[0]).toBe(invariant);
});

test('a read may be the first to see an upgrade, which happens only once', () => {
  const found: string[] = [];
  const history = new BankHistory({ violate: (name) => void found.push(name) });
  const bank = structuredClone(emptyBank);
  for (const expected of [[], ['linearizable']]) {
    upgrade(bank);
    history.read(0, JSON.stringify(bank));
    expect(found).toEqual(expected);
  }
});

test('an entry that a second member applies does not count as another upgrade', () => {
  const counted: string[] = [];
  const observer = deployObserver({} as never, (mark) => counted.push(mark));
  for (const index of [1, 2, 1, 2]) observer.applied?.({} as never, new Uint8Array(1), { index, version: index } as never);
  expect(counted).toEqual(['state upgraded']);
});
