import { Ledger } from '@quorate/simulator';
import { describe, expect, test } from 'vitest';
import { KeySet } from '../../src/optional/nodes/shards/list-records.ts';
import { RecordHistory } from '../../src/optional/nodes/shards/record-history.ts';

const keys = new KeySet(2);
const [list = '', flag = ''] = [...keys.flags].flat();

function violationsOf(use: (history: RecordHistory) => void): string[] {
  const ledger = new Ledger(() => 0);
  use(new RecordHistory(ledger, keys, { listOf: (_space, _key, version) => (version === 5 ? [7] : undefined) }));
  return ledger.violations.map(({ invariant }) => invariant);
}

const begin = (history: RecordHistory, ...values: number[]) =>
  history.begin({ process: 1, note: 'a call', appends: values.map((value) => ({ space: 1, key: list, value })) });

describe('the history of records', () => {
  test.each([
    [[], [], []],
    [[1], [1], []],
    [[1, 2], [], []],
    [[1], [], ['serializable']],
    [[1, 2], [1], ['serializable']],
    [[1, 2, 3], [1], ['serializable']],
  ])('judges the list %j with the flag %j', (numbers, flagged, expected) => {
    const reads = [
      { space: 1, key: list, list: numbers },
      { space: 1, key: flag, list: flagged },
    ];
    expect(violationsOf((history) => history.observed(begin(history), reads))).toEqual(expected);
  });

  test.each([
    [5, []],
    [4, ['rising-versions']],
    [0, ['rising-versions']],
  ])('judges a record that is returned with the version %i', (version, expected) => {
    const found = { space: 1, key: list, version, bytes: Uint8Array.of(0, 0, 7) };
    expect(violationsOf((history) => history.succeeded(begin(history), [found]))).toEqual(expected);
  });

  test.each([
    ['unknown', []],
    ['failed', ['serializable']],
  ] as const)('judges a read of an append whose outcome was %s', (outcome, expected) => {
    const violations = violationsOf((history) => {
      history.failed(begin(history, 7), outcome, 'an error');
      history.observed(begin(history), [{ space: 1, key: list, list: [7] }]);
      history.check();
    });
    expect(violations).toEqual(expected);
  });
});
