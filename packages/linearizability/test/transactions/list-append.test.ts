import { describe, expect, test } from 'vitest';
import { checkListAppend, describeListViolation, HistoryError, type ListTransaction } from '../../src/index.ts';
import { append, failed, ok, read, searchVerdict, unknown } from '../fixtures/list-histories.ts';

type History = readonly ListTransaction[];

const x = (value: number) => append('x', value);
const y = (value: number) => append('y', value);
const range = (length: number): number[] => Array.from({ length }, (_, i) => i);

function kindsOf(history: History): string[] {
  return checkListAppend(history).violations.map(({ kind }) => kind);
}

function textOf(history: History): string {
  return checkListAppend(history)
    .violations.map((violation) => describeListViolation(history, violation))
    .join('\n');
}

test.each<[string, History]>([
  ['an empty history', []],
  ['a read that begins at the time at which a write returns', [ok(1, 2, x(1)), ok(2, 3, read('x'))]],
  ['an unknown outcome that never takes effect', [unknown(1, x(1)), ok(5, 6, read('x'))]],
  [
    'an unknown outcome that takes effect late',
    [unknown(1, x(1)), ok(2, 3, x(2)), ok(4, 5, read('x', 2)), ok(6, 7, read('x', 2, 1))],
  ],
  ['any reads of uncommitted transactions', [failed(1, 2, read('x', 7)), unknown(1, read('x', 8), { op: 'read', key: 'y' })]],
  ['reads of own appends', [ok(1, 2, read('x'), x(1), read('x', 1), x(2), read('x', 1, 2))]],
  ['unread appends, one of them by a reader', [ok(1, 9, x(1)), ok(1, 9, read('x'), x(2)), ok(1, 9, x(3)), ok(1, 9, read('x'))]],
  ['the same value in two keys', [ok(1, 2, x(1), y(1)), ok(3, 4, read('x', 1), read('y', 1))]],
])('accepts %s', (_, history) => {
  expect([checkListAppend(history).verdict, searchVerdict(history)]).toEqual(['ok', 'ok']);
});

test.each<[string, string, History]>([
  ['G0', 'opposite orders in two keys', [ok(1, 9, x(1), y(1)), ok(1, 9, x(2), y(2)), ok(1, 9, read('x', 1, 2), read('y', 2, 1))]],
  ['G0', 'interleaved appends', [ok(1, 9, x(1), x(3)), ok(1, 9, x(2)), ok(1, 9, read('x', 1, 2, 3))]],
  ['G0', 'a lost second append', [ok(1, 9, x(1), x(3)), ok(1, 9, x(2)), ok(1, 9, read('x', 1, 2))]],
  ['G1a', 'a read of a failed append', [failed(1, 2, x(1)), ok(3, 4, read('x', 1))]],
  ['G1b', 'a read between two appends', [ok(1, 9, x(1), x(2)), ok(1, 9, read('x', 1))]],
  ['G1c', 'two that read each other', [ok(1, 9, x(1), read('y', 1)), ok(1, 9, y(1), read('x', 1))]],
  ['G-single', 'half of an unknown transaction', [unknown(1, x(1), y(1)), ok(1, 9, read('x', 1), read('y'))]],
  ['G-single', 'a lost update', [ok(1, 9, read('x'), x(1)), ok(1, 9, read('x'), x(2)), ok(1, 9, read('x', 1, 2))]],
  ['G2', 'a lost update that nobody reads', [ok(1, 9, read('x'), x(1)), ok(1, 9, read('x'), x(2))]],
  ['G2', 'write skew', [ok(1, 9, read('x'), y(1)), ok(1, 9, read('y'), x(1))]],
  ['G0-realtime', 'reordered appends', [ok(1, 2, x(1)), ok(3, 4, x(2)), ok(1, 9, read('x', 2, 1))]],
  ['G1c-realtime', 'a read from the future', [ok(1, 2, read('x', 1)), unknown(3, x(1))]],
  ['G-single-realtime', 'one of several unread appends', [ok(1, 9, x(1)), ok(1, 2, x(2)), ok(1, 9, x(3)), ok(3, 4, read('x'))]],
  ['G-single-realtime', 'a value that disappears', [unknown(1, x(1)), ok(2, 3, read('x', 1)), ok(4, 5, read('x'))]],
  ['G2-realtime', 'two missed writes', [ok(1, 2, x(1)), ok(1, 9, read('x'), y(1)), ok(3, 4, read('y'))]],
  ['garbage', 'a value of another key', [ok(1, 2, y(1)), ok(3, 4, read('x', 1))]],
  ['duplicate', 'a repeated append', [ok(1, 2, x(1)), ok(3, 4, read('x', 1, 1))]],
  ['duplicate', 'a repeated own append', [ok(1, 2, x(1), read('x', 1, 1))]],
  ['incompatible-order', 'a fork', [ok(1, 9, x(1)), ok(1, 9, x(2)), ok(1, 9, read('x', 1)), ok(1, 9, read('x', 2))]],
  ['incompatible-order', 'swapped steps', [ok(1, 9, x(1), x(2)), ok(1, 9, read('x', 2, 1))]],
  ['internal', 'a missed own append', [ok(1, 2, x(1), read('x'))]],
  ['internal', 'a read of a later step', [ok(1, 9, read('x', 1)), ok(1, 2, read('x', 1), x(1))]],
  ['internal', 'a read that is not repeatable', [ok(1, 9, x(1)), ok(1, 9, read('x'), read('x', 1))]],
])('reports %s for %s', (kind, _, history) => {
  expect([kindsOf(history), searchVerdict(history)]).toEqual([[kind], 'violation']);
});

test('reports independent violations, at most twenty', () => {
  const stale = (i: number) => [ok(4 * i, 4 * i + 1, append(`k${i}`, 1)), ok(4 * i + 2, 4 * i + 3, read(`k${i}`))];
  expect(kindsOf([...stale(0), ...stale(1), ok(1, 2, read('x', 1))])).toEqual([
    'garbage',
    'G-single-realtime',
    'G-single-realtime',
  ]);
  expect(kindsOf(range(30).flatMap(stale))).toHaveLength(20);
  expect(kindsOf(range(30).map((i) => ok(1, 2, read(`k${i}`, 1))))).toHaveLength(20);
});

test('finds a cycle of two in a component that is deeper than the call stack', () => {
  const values = range(12_000);
  const writers = values.map((i) => ok(2 * i, 2 * i + 1, x(i)));
  const history = [...writers, ok(1e6, 1e6, { op: 'read', key: 'x', list: values }), ok(2e6, 2e6, read('x'))];
  expect(checkListAppend(history).violations).toMatchObject([{ kind: 'G-single-realtime', transactions: [12_001, 0] }]);
});

test('keeps a writer in the cycle if others appended between its steps', () => {
  const history = [ok(1, 9, x(3)), ok(1, 9, x(1), x(4)), ok(1, 9, x(2)), ok(1, 9, read('x', 1, 2, 3, 4))];
  expect(checkListAppend(history).violations).toMatchObject([
    { kind: 'G0', transactions: expect.arrayContaining([1]) as unknown },
  ]);
});

describe('describeListViolation', () => {
  test('explains a cycle without the writers in between', () => {
    const between = range(10).map((i) => ok(1, 9, x(i + 2)));
    const reader = { ...ok(1, 9, read('x', ...range(11).map((i) => i + 1)), read('y')), process: 4, note: 'node b' };
    expect(textOf([unknown(1, x(1), y(1), read('z')), ...between, reader])).toMatchInlineSnapshot(`
      "G-single: a read missed an earlier write
        t11  1…9  process 4  ok  read x → [… 3 more, 4, 5, 6, 7, 8, 9, 10, 11], read y → []  (node b)
        t0  1…  process 0  unknown  append x 1, append y 1, read z
      Each of t11, t0 must come before the next, and the last before the first:
        t11 before t0 (rw): t11 read y without 1, which t0 appended.
        t0 before t11 (wr): t0 appended 1 to x, and t11 read it."
    `);
  });

  test('explains an impossible read', () => {
    expect(textOf([failed(1, 2, x(1)), ok(3, 4, read('x', 1))])).toMatchInlineSnapshot(`
      "G1a: aborted read
        t0  1…2  process 0  failed  append x 1
        t1  3…4  process 0  ok  read x → [1]
      t1 read x with 1, although its writer t0 failed."
    `);
  });
});

test.each<[unknown, string]>([
  [undefined, 'not an array of transactions'],
  [[null], 'transaction 0: "steps" is not an array'],
  [[{ ...ok(1, 2), process: 'a' }], 'the process is not an integer'],
  [[{ ...ok(1, 2), outcome: 'info' }], 'the outcome is not'],
  [[ok(NaN, 2)], 'the time of the call'],
  [[ok(2, 1)], 'the return at 1 is before the call at 2'],
  [[ok(1, Infinity)], 'must be a finite number'],
  [[{ ...unknown(1), return: 2 }], 'must be Infinity'],
  [[{ ...ok(1, 2), steps: [null] }], 'the "op" of step 0'],
  [[{ ...ok(1, 2), steps: [{ op: 'read', key: 1, list: [] }] }], 'the key of step 0'],
  [[ok(1, 2, { op: 'read', key: 'x' })], 'has no "list"'],
  [[ok(1, 2, x(NaN))], 'the value of step 0'],
  [[failed(1, 2, x(1)), ok(3, 4, x(1))], 'transaction 1: transaction 0 already appends 1 to x'],
])('refuses the malformed history %j', (history, text) => {
  expect(() => checkListAppend(history as History)).toThrow(HistoryError);
  expect(() => checkListAppend(history as History)).toThrow(text);
});
