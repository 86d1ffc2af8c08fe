import { failure, noEpoch } from '@quorate/interface';
import type { EntryBatch, IndexRange, Journal } from '@quorate/interface';
import { expect, test } from 'vitest';
import { EntryFetcher } from '../../src/apply/entry-fetcher.ts';
import type { Fetched } from '../../src/apply/entry-fetcher.ts';
import type { ReplicaContext } from '../../src/replica-context.ts';

type Answer = Parameters<Journal['read']>[2];

function entry(first: number, bytes = 200_000): EntryBatch[] {
  const [body, ends, checksums] = [[new Uint8Array(bytes)], Uint32Array.of(bytes), Uint32Array.of(0)];
  return [{ first, count: 1, epoch: noEpoch, kind: 'command', body, ends, checksums }];
}

/** A fetcher of a journal with three entries, whose reads the test answers. */
class Scenario {
  readonly asked: number[] = [];
  readonly taken: Fetched[] = [];
  readonly fetcher: EntryFetcher<object>;
  private readonly answers: Answer[] = [];

  constructor() {
    const read = ({ from }: IndexRange, _maxBytes: number, done: Answer): void => {
      this.asked.push(from);
      this.answers.push(done);
    };
    const member = { post: (task: () => void) => task(), options: { storage: { journal: { read } } } };
    this.fetcher = new EntryFetcher(member as unknown as ReplicaContext<object>);
  }

  fetch(from: number, isWanted = true): void {
    this.fetcher.fetch(from, 3, (result) => this.taken.push(result) > 0 && isWanted);
  }

  answer(...result: Parameters<Answer>): void {
    this.answers.shift()?.(...result);
  }
}

test('entries are read ahead, and delivered once whether they arrive early or late', () => {
  const scenario = new Scenario();
  scenario.fetch(1);
  scenario.answer(entry(1), true);
  scenario.answer(entry(2));
  expect([scenario.asked, scenario.taken.length]).toEqual([[1, 2], 1]);
  scenario.fetch(2);
  scenario.fetch(3);
  scenario.answer(entry(3), true);
  expect(scenario.asked).toEqual([1, 2, 3]);
  expect(scenario.taken).toMatchObject([true, false, true].map((isChecked, i) => ({ entries: [{ first: i + 1 }], isChecked })));
});

test('corruption found by a read-ahead is reported when the entries are needed', () => {
  const scenario = new Scenario();
  scenario.fetch(1);
  scenario.answer(entry(1));
  scenario.answer(failure('E_JOURNAL_CORRUPT', 'damaged', 65));
  expect(scenario.taken).toHaveLength(1);
  scenario.fetch(2);
  expect(scenario.taken[1]).toMatchObject({ entries: { code: 'E_JOURNAL_CORRUPT' } });
});

test.each([2, 3])('a read-ahead that was discarded or has the wrong entries is not delivered (%i)', (from) => {
  const scenario = new Scenario();
  scenario.fetch(1);
  scenario.answer(entry(1));
  if (from === 2) scenario.fetcher.forget();
  scenario.fetch(from);
  scenario.answer('compacted');
  scenario.answer(entry(from));
  expect(scenario.taken).toMatchObject([{ entries: [{ first: 1 }] }, { entries: [{ first: from }] }]);
});

test.each([
  ['few bytes', 100, true],
  ['entries that are no longer wanted', 200_000, false],
])('nothing is read ahead of %s', (_name, bytes, isWanted) => {
  const scenario = new Scenario();
  scenario.fetch(1, isWanted);
  scenario.answer(entry(1, bytes));
  expect(scenario.asked).toEqual([1]);
});
