import { Ledger } from '@quorate/simulator';
import { describe, expect, test } from 'vitest';
import { ListHistories } from '../../src/optional/nodes/groups/list-histories.ts';
import type { ListState } from '../../src/optional/nodes/groups/list-machine.ts';

const state = (length: number, group = 1): ListState => ({ group, length, hash: length * 100 });

/** Returns the invariants that are violated once group 1 has applied 11 and 12, acknowledged 12, and `act` has run. */
function violated(act: (histories: ListHistories) => void): readonly string[] {
  const ledger = new Ledger(() => 0);
  const histories = new ListHistories(ledger);
  const write = histories.begin('a', 12, true);
  histories.reached('a', state(1), 11, false);
  histories.reached('a', state(2), 12, false);
  histories.answered(write, state(2));
  act(histories);
  return ledger.violations.map(({ invariant }) => invariant);
}

describe('the histories of groups', () => {
  test.each<[string, (histories: ListHistories) => void]>([
    ['a current read', (h) => h.answered(h.begin('a', undefined, true), state(2))],
    ['a stale local read', (h) => h.answered(h.begin('a', undefined, false), state(1))],
    ['a second replica', (h) => h.reached('a', state(1), 11, false)],
    ['a group that is restored from an old state', (h) => h.reached('a', state(1, 2), undefined, false)],
    ["a revived group that applies its survivor's log", (h) => h.reached('a', state(1, 2), 11, true)],
  ])('accept %s', (_name, act) => expect(violated(act)).toEqual([]));

  test.each<[string, string, (histories: ListHistories) => void]>([
    ['a stale read', 'linearizable', (h) => h.answered(h.begin('a', undefined, true), state(1))],
    ['a write before an earlier one', 'linearizable', (h) => h.answered(h.begin('a', 11, true), state(1))],
    ['a reply that no replica gave', 'linearizable', (h) => h.answered(h.begin('a', 13, true), state(3))],
    ['a reply of another name', 'linearizable', (h) => h.answered(h.begin('b', undefined, true), state(2))],
    ['a number that is applied twice', 'exactly-once', (h) => h.reached('a', state(3), 11, false)],
    ['replicas that differ', 'equal-states', (h) => h.reached('a', { ...state(2), hash: 1 }, 12, false)],
    ['a refusal of an applied number', 'true-outcomes', (h) => h.refused(11, 'E_NO_LEADER')],
    ['a restored state that no group had', 'writes-kept', (h) => h.reached('a', state(3, 2), undefined, false)],
  ])('reject %s', (_name, invariant, act) => expect(violated(act)).toEqual([invariant]));
});
