import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applyUpdate } from '../../src/expressions/apply-update.ts';
import { checkItem } from '../../src/values/check-value.ts';
import { L, M, N, parse, plain, refusal, S, smallItems, times, updates } from './support.ts';

const apply = (text, item, values) => plain(applyUpdate(parse('Update', text, values), checkItem(item)));
const numbers = (...list) => L(...list.map(N));
const nested = (depth) => (depth === 1 ? N(1) : L(nested(depth - 1)));

const noPath = 'The document path provided in the update expression is invalid for update';
const noAttribute = 'The provided expression refers to an attribute that does not exist in the item';
const wrongType = 'An operand in the update expression has an incorrect data type';
const tooLarge = 'Item size to update has exceeded the maximum allowed size';

describe('an update', () => {
  test.each([
    ['SET a = b, b = a', { a: N(1), b: N(2) }, { a: N(2), b: N(1) }],
    ['SET b = a REMOVE a, c', { a: N(1) }, { b: N(1) }],
    ['SET a = a + b, b = :n - b', { a: N(0.1), b: N(0.2) }, { a: N(0.3), b: N(0.8) }],
    ['SET a = if_not_exists(a, c), b = if_not_exists(b, :ten) + :n', { a: N(5) }, { a: N(5), b: N(11) }],
    ['SET a = list_append(:l, list_append(a, if_not_exists(b, :l)))', { a: numbers(1) }, { a: numbers(7, 1, 7) }],
    ['SET a[2147483647] = :ten, a[9] = :n', { a: numbers(0) }, { a: numbers(0, 1, 10) }],
    ['REMOVE a[0], a[2], a[4] SET a[1] = :ten, a[5] = :n', { a: numbers(0, 1, 2, 3) }, { a: numbers(10, 3, 1) }],
    ['SET a[0].b = :n REMOVE a[0].c', { a: L(M({ c: N(3), d: N(4) })) }, { a: L(M({ b: N(1), d: N(4) })) }],
    ['SET #proto = :m', {}, JSON.parse('{"__proto__":{"M":{}}}')],
    ['ADD a :n, b :ten, c :ss', { a: N(1) }, { a: N(2), b: N(10), c: { SS: ['x', 'y'] } }],
    ['ADD a :ss', { a: { SS: ['y', 'z'] } }, { a: { SS: ['y', 'z', 'x'] } }],
    ['DELETE a :ss, b :ss, c :ss', { a: { SS: ['y', 'z'] }, b: { SS: ['x'] } }, { a: { SS: ['z'] } }],
  ])('%s', (text, before, after) => {
    expect(apply(text, before)).toEqual(after);
  });

  test.each([
    ['SET x.y = :n', noPath],
    ['REMOVE x[0]', noPath],
    ['SET m[0] = :n', noPath],
    ['SET l.a = :n', noPath],
    ['ADD l[1].a :n', noPath],
    ['SET x.y = :n, z = absent', noAttribute],
    ['SET x = list_append(l, absent)', noAttribute],
    ['SET x = n + l', wrongType],
    ['SET x = list_append(l, n)', wrongType],
    ['ADD n :ss', wrongType],
    ['ADD l :n', wrongType],
    ['DELETE ns :ss', wrongType],
    ['SET x = n + n', 'Number overflow'],
  ])('is refused: %s', (text, message) => {
    expect(refusal(() => apply(text, { m: M({}), l: L(M({})), n: N('9e125'), ns: { NS: ['1'] } }))).toContain(message);
  });

  test('may fill an item to its size and depth, and no further', () => {
    const fill = (length) => refusal(() => apply('SET b = :v', { a: S('a') }, { ':v': S('b'.repeat(length)) }));
    expect([fill(409_597), fill(409_598)]).toEqual([undefined, tooLarge]);
    const deepen = (depth) => refusal(() => apply('SET a.b = :v', { a: M({}) }, { ':v': nested(depth) }));
    expect([deepen(31), deepen(32)]).toEqual([undefined, expect.stringContaining('Nesting Levels have exceeded')]);
  });

  test('stops copying a large value once the item is too large', () => {
    let reads = 0;
    const elements = times(50_000, () => ({ NULL: true }));
    const large = {
      get L() {
        reads++;
        return elements;
      },
    };
    for (const text of [
      `SET ${times(400, (i) => `b${i}=a`).join()}`,
      `SET b=${'list_append('.repeat(270)}a${',a)'.repeat(270)}`,
    ]) {
      expect(refusal(() => applyUpdate(parse('Update', text), { a: large }))).toBe(tooLarge);
    }
    expect(reads).toBeLessThan(50);
  });

  test('leaves its input as it was, and gives a canonical item in which the other attributes are the same', async () => {
    let applied = 0;
    await fc.assert(
      fc.property(updates, fc.array(smallItems, { minLength: 5 }), (update, items) => {
        const before = JSON.stringify([update, items]);
        const others = (item) => Object.entries(item).filter(([name]) => update.every(({ path }) => path[0] !== name));
        for (const item of items) {
          let result;
          if (refusal(() => (result = applyUpdate(update, item))) !== undefined) continue;
          applied++;
          expect(JSON.stringify(checkItem(plain(result)))).toBe(JSON.stringify(result));
          expect(others(result)).toEqual(others(item));
        }
        expect(JSON.stringify([update, items])).toBe(before);
      }),
    );
    expect(applied).toBeGreaterThan(50);
  });
});
