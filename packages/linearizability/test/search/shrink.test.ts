import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkHistory, explainViolations, kvModel, type KvOutput, registerModel, shrinkViolation } from '../../src/index.ts';
import { forgetOutcome } from '../../src/history/operation.ts';
import { checkPartition } from '../../src/search/check.ts';
import { naiveIsLinearizable } from '../fixtures/naive-check.ts';
import { get, type KvOperation, put, read, type RegisterOperation, swap, write } from '../fixtures/operations.ts';
import { Choices, choices, plain, randomRun } from '../fixtures/random-histories.ts';

/** Many correct operations before and after a few wrong ones, which are at the times from 1000 on. */
function among(bad: readonly RegisterOperation[]): readonly RegisterOperation[] {
  const good = (from: number): readonly RegisterOperation[] =>
    Array.from({ length: 60 }, (_, position) => {
      const time = from + 4 * position;
      return [write([50, time, time + 1], `v${from}.${position}`), read([51, time + 2, time + 3], `v${from}.${position}`)];
    }).flat();
  return [...good(1), ...bad, ...good(2_000)];
}

function shrunkOf(history: readonly RegisterOperation[]): readonly string[] {
  const model = registerModel();
  const [explanation] = explainViolations(model, checkHistory(model, history));
  expect(explanation?.minimal).toBe(true);
  return explanation?.report.partition.operations.map(({ input, output }) => model.describeOperation(input, output)) ?? [];
}

describe('a violation among many good operations', () => {
  test('shrinks to the stale read, the write that was read and the one that overwrote it', () => {
    const bad = [write([1, 1000, 1001], 'a'), write([1, 1002, 1003], 'b'), read([2, 1004, 1005], 'a')];
    expect(shrunkOf(among(bad))).toEqual(['write "a"', 'write "b"', 'read → "a"']);
  });

  test('shrinks to a read alone where nobody ever wrote its value', () => {
    expect(shrunkOf(among([read([2, 1004, 1005], 'nonsense')]))).toEqual(['read → "nonsense"']);
  });

  // Without the writes the first read would already be a contradiction, but a different one.
  test('keeps the writes that its reads need', () => {
    const bad = [
      write([1, 1000, 1010], 'a'),
      write([2, 1000, 1011], 'b'),
      read([3, 1001, 1002], 'a'),
      read([3, 1003, 1004], 'b'),
      read([3, 1005, 1006], 'a'),
    ];
    expect(shrunkOf(among(bad))).toEqual(['write "a"', 'write "b"', 'read → "a"', 'read → "b"', 'read → "a"']);
  });

  test('is explained in words', () => {
    const model = kvModel();
    const history = [
      put([1, 1, 2], 'x', 'a'),
      get([1, 3, 4], 'x', 'a'),
      swap([1, 5, 6], 'x', ['a', 'b'], true),
      swap([2, 5, 7], 'x', ['a', 'c'], true),
      put([3, 1, 2], 'y', 'd'),
    ];
    const texts = explainViolations(model, checkHistory(model, history)).map(({ text }) => text);
    expect(texts).toEqual([
      [
        'x: violation',
        '      1  1…2  process 1  put x "a"',
        '      2  5…6  process 1  compare-and-set x "a" ⇒ "b" → swapped',
        '  stuck  5…7  process 2  compare-and-set x "a" ⇒ "c" → swapped',
        'The longest order found leads to "b", where process 2\'s compare-and-set x "a" ⇒ "c" → swapped is impossible.',
      ].join('\n'),
    ]);
  });

  test('is returned unchanged if the limits allow no check', () => {
    const [partition] = registerModel().partition(among([read([2, 1004, 1005], 'nonsense')]));
    if (partition === undefined) throw new Error('there is one partition');
    expect(shrinkViolation(registerModel(), partition, { maxChecks: 0 }).partition.operations).toHaveLength(
      partition.operations.length,
    );
    expect(shrinkViolation(registerModel(), partition, { maxChecks: 0 }).minimal).toBe(false);
  });
});

describe('a shrunk history', () => {
  test('is a violation by the definition, is small, and follows from the whole history', async () => {
    let shrunk = 0;
    await fc.assert(
      fc.property(choices(400), fc.nat(), (numbers, which) => {
        const history = plain(randomRun(new Choices(numbers), 4).history);
        const corrupted = corrupt(history, which);
        const model = kvModel();
        const violations = checkHistory(model, corrupted).partitions.filter(({ verdict }) => verdict === 'violation');
        for (const { partition } of violations) {
          const { partition: small, needed, minimal } = shrinkViolation(model, partition);
          const isLinearizable = (known: readonly KvOperation[]): boolean =>
            checkPartition(model, { ...partition, operations: forgetAllBut(partition.operations, known) }, 1e6).verdict === 'ok';
          expect(minimal).toBe(true);
          expect(naiveIsLinearizable(model, small.initial, small.operations)).toBe(false);
          expect(checkHistory(model, small.operations).verdict).toBe('violation');
          expect(small.operations.filter((operation) => !partition.operations.includes(operation))).toEqual([]);
          expect(needed.filter((operation) => !small.operations.includes(operation))).toEqual([]);
          expect(isLinearizable(needed), 'what is needed contradicts itself, whatever the others did').toBe(false);
          for (const operation of needed) {
            const others = needed.filter((other) => other !== operation);
            const shown = forgetAllBut(small.operations, others);
            expect(naiveIsLinearizable(model, small.initial, shown), 'each one is needed').toBe(true);
          }
          shrunk++;
        }
      }),
      { numRuns: 100 },
    );
    expect(shrunk).toBeGreaterThan(30);
  });
});

/** Forgets all outcomes except those of `known`; reads of unknown outcome are removed. */
function forgetAllBut(operations: readonly KvOperation[], known: readonly KvOperation[]): readonly KvOperation[] {
  return operations
    .filter((one) => known.includes(one) || !kvModel().isObservation(one.input, undefined))
    .map((one) => (known.includes(one) ? one : forgetOutcome(one)));
}

/** Changes the answer of one get to a value that was never written, or that was written at another time. */
function corrupt(history: readonly KvOperation[], which: number): readonly KvOperation[] {
  const gets = history.flatMap((operation, position) => (operation.input.op === 'get' ? [position] : []));
  const position = gets[which % Math.max(1, gets.length)];
  const operation = history[position ?? -1];
  if (position === undefined || operation === undefined) return history;
  const output: KvOutput = { op: 'get', value: [null, '1', '2', 'never'][which % 4] ?? null };
  return history.with(position, { ...operation, output });
}
