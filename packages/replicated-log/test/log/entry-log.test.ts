import { encodeText, lastOf, packPayloads, placeEntries } from '@quorate/interface';
import type { EntryBatch } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import {
  cachedRun,
  collectEntries,
  createLog,
  epochAt,
  evictPayloads,
  firstCached,
  matchesLog,
  offsetAfter,
  tailStart,
} from '../../src/index.ts';
import { appendBatch, compactLog, truncateLog } from '../../src/log/entry-log.ts';
import type { EntryLog } from '../../src/index.ts';

function entries(first: number, round: number, ...texts: readonly string[]): EntryBatch {
  const payloads = packPayloads(
    texts.map((text) => encodeText(text)),
    () => 0,
  );
  return placeEntries(payloads, first, { round, owner: 0 }, 'command');
}

/** Entries 1 and 2 of epoch 1, 3 and 4 of epoch 2, 5 of epoch 4; ten bytes each. */
function example(): EntryLog {
  const log = createLog(0, []);
  appendBatch(log, entries(1, 1, '0123456789', '0123456789'));
  appendBatch(log, entries(3, 2, '0123456789', '0123456789'));
  appendBatch(log, entries(5, 4, '0123456789'));
  return log;
}

const epochs = (log: EntryLog): unknown[] => [0, 1, 2, 3, 4, 5, 6].map((index) => epochAt(log, index));

test('knows the epoch of each entry, and of none outside', () => {
  expect(epochs(example())).toEqual([0, 1, 1, 2, 2, 4, undefined]);
});

test('a truncation within a batch leaves its beginning', () => {
  const log = example();
  truncateLog(log, 4);
  expect(epochs(log)).toEqual([0, 1, 1, 2, undefined, undefined, undefined]);
  expect(offsetAfter(log, 3)).toBe(30);
  appendBatch(log, entries(4, 5, 'x'));
  expect([log.lastIndex, log.lastEpoch, log.endOffset]).toEqual([4, 5, 31]);
});

test('a compacted log knows the epoch of its base', () => {
  const log = example();
  compactLog(log, 3);
  expect(epochs(log)).toEqual([undefined, undefined, undefined, 2, 2, 4, undefined]);
});

describe('the cache', () => {
  test('returns what fits, and at least one entry', () => {
    const log = example();
    expect(cachedRun(log, 1, 1)?.count).toBe(1);
    expect(collectEntries(log, 2, 4, 25).map((batch) => [batch.first, lastOf(batch)])).toEqual([
      [2, 2],
      [3, 3],
    ]);
  });

  test('drops whole batches of what is committed, and remembers their size for the tail that is kept', () => {
    const log = example();
    evictPayloads(log, 4, 0);
    expect(firstCached(log)).toBe(5);
    expect(cachedRun(log, 4, 100)).toBeUndefined();
    expect(tailStart(log, 5, 10)).toBe(5);
    expect(tailStart(log, 5, 1000)).toBe(1);
  });
});

test('entries read from the journal match the log only if epochs and indexes agree', () => {
  const log = example();
  expect(matchesLog(log, [entries(3, 2, 'x', 'y')], 3)).toBe(true);
  expect(matchesLog(log, [entries(3, 3, 'x', 'y')], 3)).toBe(false);
  expect(matchesLog(log, [entries(4, 2, 'x')], 3)).toBe(false);
  expect(matchesLog(log, [], 3)).toBe(false);
});
