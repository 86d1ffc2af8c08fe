import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { KeyHistories } from '../../../src/store/mvcc/key-histories.ts';
import { fanout, KeyTree } from '../../../src/store/mvcc/key-tree.ts';
import { noRow } from '../../../src/store/mvcc/rows.ts';
import { scaled } from '../../../../../tests/support/test-size.ts';

const histories = new KeyHistories();

function keyOf(number: number): Uint8Array {
  return Uint8Array.of(number >>> 16, (number >>> 8) & 255, number & 255);
}

function numberOf(key: Uint8Array): number {
  return ((key[0] ?? 0) << 16) | ((key[1] ?? 0) << 8) | (key[2] ?? 0);
}

function there<Value>(value: Value | undefined): Value {
  if (value === undefined || value === noRow) throw new Error('a key is missing');
  return value;
}

function scan(tree: KeyTree, start: number, end: number | undefined, limit = Infinity): number[] {
  const seen: number[] = [];
  tree.scan(keyOf(start), end === undefined ? undefined : keyOf(end), (history) => {
    seen.push(numberOf(histories.keyView(history)));
    return seen.length < limit;
  });
  return seen;
}

function change(history: number, key: Uint8Array, version: number): void {
  histories.append(history, { key, value: key, modRevision: 2, sub: 0, createRevision: 2, version, lease: 0n });
}

function add(tree: KeyTree, key: Uint8Array, exists = true): void {
  if (tree.find(key) !== noRow) return;
  const history = histories.create(tree.probe(key).hash);
  change(history, key, Number(exists));
  tree.insert(history, key);
}

// Every third key has only old versions: it is in the tree, but does not exist.
function insert(tree: KeyTree, number: number): void {
  add(tree, keyOf(number), number % 3 > 0);
}

function remove(tree: KeyTree, number: number): void {
  const history = tree.find(keyOf(number));
  if (history === noRow) return;
  if (histories.exists(history)) {
    change(history, histories.keyView(history), 0);
    tree.adjustLive(histories.keyView(history), -1);
  }
  tree.remove(history);
}

// Thousands of insertions and removals, so that nodes on several levels are split and removed.
const round = fc.record({
  first: fc.integer({ min: 0, max: 6000 }),
  count: fc.integer({ min: 1, max: 6000 }),
  step: fc.constantFrom(1, 7, 4999, -1),
  removes: fc.boolean(),
});

function* numbers({ first, count, step }: { first: number; count: number; step: number }): Generator<number> {
  for (let i = 0; i < count; i++) yield (((first + i * step) % 12_000) + 12_000) % 12_000;
}

function discard(tree: KeyTree, key: Uint8Array): void {
  const history = there(tree.find(key));
  change(history, histories.keyView(history), 0);
  tree.adjustLive(histories.keyView(history), -1);
  tree.remove(history);
}

// Keys are texts of one byte per character here, so that `sort` orders them bytewise.
const bytesOf = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const textOf = (key: Uint8Array): string => Buffer.from(key).toString('latin1');

/** Fails unless the tree holds exactly `texts`, in their order, and knows the position of each of them and of each of `absent`. */
function expectOrder(tree: KeyTree, texts: ReadonlySet<string>, absent: readonly string[]): void {
  const seen: string[] = [];
  tree.scan(new Uint8Array(0), undefined, (id) => seen.push(textOf(histories.keyView(id))) > 0);
  let below = 0;
  const misplaced = [...new Set([...texts, ...absent])].sort().filter((text) => {
    const isRight = tree.countLive(new Uint8Array(0), bytesOf(text)) === below;
    return texts.has(text) ? seen[below++] !== text || !isRight : !isRight;
  });
  expect({ misplaced: misplaced.slice(0, 3), size: seen.length }).toEqual({ misplaced: [], size: texts.size });
}

/** A tree that is filled as from a snapshot. */
function restored(sorted: readonly string[]): KeyTree {
  const tree = new KeyTree(histories);
  const ids = sorted.map(bytesOf).map((key) => {
    const history = histories.create(tree.probe(key).hash);
    change(history, key, 1);
    return history;
  });
  for (let from = 0; from < ids.length; from += fanout) tree.append(ids.slice(from, from + fanout));
  return tree;
}

/** A stem of 32 times `fill` with another byte at `position`, and a number behind it. */
function branchKey(fill: string, { position, byte }: { position: number; byte: string }, number: number): string {
  return (fill.repeat(position) + byte).padEnd(32, fill) + String.fromCharCode(number >>> 8, number & 255);
}

describe('the tree of keys', () => {
  test('finds keys of any length, with much or nothing in common', async () => {
    const part = fc.constantFrom('', 'k', 'kk', 'kkkkkkkkkkkkkkkkkkkkkkkk', 'a', 'z', '\0', '\u{7f}');
    const anyKey = fc
      .tuple(part, part, fc.uint8Array({ maxLength: 3 }))
      .map(([a, b, end]) => Buffer.concat([Buffer.from(a + b), end]));
    await fc.assert(
      fc.property(fc.array(anyKey, { maxLength: 400, size: 'max' }), anyKey, anyKey, (keys, start, end) => {
        const tree = new KeyTree(histories);
        for (const key of keys) add(tree, key);
        const sorted = [...new Set(keys.map((key) => key.toString('hex')))]
          .map((hex) => Buffer.from(hex, 'hex'))
          .sort(Buffer.compare);
        const seen: string[] = [];
        tree.scan(start, end, (id) => seen.push(Buffer.from(histories.keyView(id)).toString('hex')) > 0);
        const within = sorted.filter((key) => Buffer.compare(key, start) >= 0 && Buffer.compare(key, end) < 0);
        expect(seen).toEqual(within.map((key) => key.toString('hex')));
        for (const key of sorted) tree.remove(there(tree.find(key)));
        expect(tree.size).toBe(0);
      }),
    );
  });

  test('orders and counts groups of keys with long common prefixes, as they are added and removed', async () => {
    const stem = fc.constantFrom('', 'k', 'k'.repeat(9), 'k'.repeat(40), `${'k'.repeat(20)}a`, '\0'.repeat(9), 'z'.repeat(1100));
    const family = fc.record({ round, stem, digits: fc.constantFrom(0, 5, 14), tail: fc.constantFrom('', '\0', '/end') });
    await fc.assert(
      fc.property(fc.array(family, { minLength: 2, maxLength: 5 }), fc.nat(), (families, pick) => {
        const tree = new KeyTree(histories);
        const set = new Set<string>();
        for (const { round: each, stem: start, digits, tail } of families) {
          for (const number of numbers(each)) {
            const text = start + String(number).padStart(digits, '0') + tail;
            add(tree, Buffer.from(text));
            set.add(text);
          }
          for (const text of each.removes ? [...set].sort().slice(each.first, each.first + each.count) : []) {
            discard(tree, Buffer.from(text));
            set.delete(text);
          }
        }
        const sorted = [...set].sort();
        const seen: string[] = [];
        tree.scan(new Uint8Array(0), undefined, (id) => seen.push(textOf(histories.keyView(id))) > 0);
        expect(seen.length === sorted.length && seen.every((text, position) => text === sorted[position])).toBe(true);
        for (let position = pick % 499; position < sorted.length; position += 499) {
          const text = there(sorted[position]);
          for (const end of [text, `${text}\0`, text.slice(0, -1), text.slice(0, pick % text.length), `${text.slice(0, -7)}~`]) {
            const below = sorted.findIndex((other) => other >= end);
            expect(tree.countLive(new Uint8Array(0), Buffer.from(end))).toBe(below < 0 ? sorted.length : below);
          }
        }
      }),
      { numRuns: scaled(8) },
    );
  });

  test('keeps a few unrelated keys apart from the adjacent keys with a common prefix', () => {
    const tree = new KeyTree(histories);
    const texts = (stem: string, from: number, count: number): string[] =>
      Array.from({ length: count }, (_, i) => stem.repeat(20) + String(from + i).padStart(10, '0'));
    const all = [texts('k', 1000, 1000), texts('a', 9000, 3), texts('z', 0, 3), texts('k', 0, 200), texts('k', 5000, 200)].flat();
    for (const text of all) add(tree, Buffer.from(text));
    const seen: string[] = [];
    tree.scan(new Uint8Array(0), undefined, (id) => seen.push(Buffer.from(histories.keyView(id)).toString()) > 0);
    expect(seen).toEqual(all.sort());
  });

  // A search skips the bytes that the keys of a node share. It can only go wrong at keys that leave the stem within those bytes, too deep
  // for the heads to notice.
  test.each(['\0', 'k', '\xff'])('places keys that branch off a long stem of %j at any depth', async (fill) => {
    const branch = fc.record({ position: fc.nat(31), byte: fc.constantFrom('\0', 'a', 'z', '\xff') });
    const family = fc.record({
      branch: fc.oneof(branch, fc.constant({ position: 0, byte: fill })),
      first: fc.constantFrom(0, 500, 1000, 65_000),
      count: fc.constantFrom(1, 3, 64, 65, 200),
      step: fc.constantFrom(1, -1, 37),
      next: fc.constantFrom('keep', 'keep', 'keep', 'drop lowest', 'drop highest', 'restore'),
    });
    const stems = Array.from({ length: 34 }, (_, length) => fill.repeat(length));
    const absent = [...stems, ...stems.flatMap((stem) => ['\0', 'b', 'y', '\xff'].map((byte) => stem + byte))];
    await fc.assert(
      fc.property(
        fc.array(family, { minLength: 4, maxLength: 8 }),
        fc.subarray(stems.slice(1), { maxLength: 2 }),
        (families, cut) => {
          let tree = new KeyTree(histories);
          const trunk = Array.from({ length: 260 }, (_, i) => branchKey(fill, { position: 0, byte: fill }, 600 + i));
          const texts = new Set<string>();
          const put = (text: string): void => {
            texts.add(text);
            add(tree, bytesOf(text));
          };
          trunk.forEach(put);
          for (const { branch: where, first, count, step, next } of families) {
            for (let i = 0; i < count; i++) put(branchKey(fill, where, (first + i * step) & 0xffff));
            const sorted = [...texts].sort();
            if (next === 'restore') tree = restored(sorted);
            for (const text of next === 'drop lowest' ? sorted.slice(0, 70) : next === 'drop highest' ? sorted.slice(-70) : []) {
              discard(tree, bytesOf(text));
              texts.delete(text);
            }
            expectOrder(tree, texts, absent);
          }
          cut.forEach(put);
          expectOrder(tree, texts, absent);
        },
      ),
      { numRuns: scaled(8) },
    );
  });

  test('has the same keys and order as a sorted set', async () => {
    await fc.assert(
      fc.property(fc.array(round, { minLength: 1, maxLength: 6 }), fc.integer({ min: 0, max: 12_000 }), (rounds, pivot) => {
        const tree = new KeyTree(histories);
        const set = new Set<number>();
        for (const each of rounds) {
          for (const number of numbers(each)) {
            if (each.removes) {
              remove(tree, number);
              set.delete(number);
            } else {
              insert(tree, number);
              set.add(number);
            }
          }
          const sorted = Array.from(set).sort((a, b) => a - b);
          expect(tree.size).toBe(set.size);
          expect(scan(tree, 0, undefined)).toEqual(sorted);
          expect(scan(tree, pivot, pivot + 100)).toEqual(sorted.filter((number) => number >= pivot && number < pivot + 100));
          expect(scan(tree, pivot, undefined, 5)).toEqual(sorted.filter((number) => number >= pivot).slice(0, 5));
          const live = sorted.filter((number) => number % 3 !== 0);
          expect(tree.countLive(keyOf(0), undefined)).toBe(live.length);
          expect(tree.countLive(keyOf(pivot), keyOf(pivot + 500))).toBe(
            live.filter((number) => number >= pivot && number < pivot + 500).length,
          );
          expect(tree.countLive(keyOf(pivot), keyOf(0))).toBe(0);
          expect(tree.find(keyOf(pivot)) !== noRow).toBe(set.has(pivot));
        }
      }),
      { numRuns: scaled(25) },
    );
  });

  test('is built from whole leaves on several levels, and accepts changes afterwards', () => {
    const texts = new Set(
      Array.from({ length: 9001 }, (_, i) => 'k'.repeat(10 * Math.floor(i / 1000)) + String(2 * i).padStart(9, '0')),
    );
    const tree = restored([...texts].sort());
    const between = [...texts].filter((_, i) => i % 7 === 0).map((text) => `${text}+`);
    expectOrder(tree, texts, between);
    expect([...texts].filter((text) => tree.find(bytesOf(text)) === noRow)).toEqual([]);
    for (const text of between) add(tree, bytesOf(text));
    expectOrder(tree, new Set([...texts, ...between]), []);
  });

  test('is empty again after everything was removed, and can be filled again', () => {
    const tree = new KeyTree(histories);
    for (let i = 0; i < 10_000; i++) insert(tree, i);
    for (let i = 0; i < 10_000; i++) remove(tree, (i * 4999) % 10_000);
    expect(tree.size).toBe(0);
    expect(scan(tree, 0, undefined)).toEqual([]);
    insert(tree, 5);
    expect(scan(tree, 0, undefined)).toEqual([5]);
  });
});
