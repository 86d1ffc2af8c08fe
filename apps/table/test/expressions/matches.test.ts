import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { areEqual } from '../../src/expressions/comparisons.ts';
import { matches } from '../../src/expressions/matches.ts';
import { newSearcher } from '../../src/expressions/substrings.ts';
import { checkItem } from '../../src/values/check-value.ts';
import { valuesEqual } from '../../src/values/compare.ts';
import { B, conditions, L, M, N, parse, S, smallItems, times } from './support.ts';

const holds = (text, item, values) => matches(parse('Condition', text, values), item && checkItem(item));
const long = 'x'.repeat(1023);

describe('a condition', () => {
  test.each([
    ['a = :v', M({ x: N(1), y: { SS: ['a', 'b'] } }), M({ y: { SS: ['b', 'a'] }, x: N('1.0') }), true],
    ['a = :v', L(N(1), N(2)), L(N(2), N(1)), false],
    ['a = :v', L(S('a,Sb'), S('c')), L(S('a'), S('b,Sc')), false],
    ['a = :v', { SS: ['a,b', 'c'] }, { SS: ['a', 'b,c'] }, false],
    ['a = :v', L({ NS: ['1'] }), L({ SS: ['1'] }), false],
    ['a <> :v', N(1), S('1'), true],
    ['b <> :v', N(1), N(1), true],
    ['b = c OR b < :v OR b >= :v OR b IN (:v, c)', N(1), N(1), false],
    ['a < :v OR a >= :v', N(1), S('1'), false],
    ['a < :v', N(9), N(10), true],
    ['a < :v', S(`${long}\uFFFF`), S(`${long}😀`), true],
    ['a < :v', S(`${long}x`), S(`${long}xx`), true],
    ['a < :v', B(...times(768, () => 0), 0x7f), B(...times(768, () => 0), 0xff), true],
    ['a BETWEEN :v AND :v', N(1), N(1), true],
    ['a BETWEEN :v AND b', N(1), N(1), false],
    ['begins_with(a, :v)', B(1, 255, 3), B(1, 255), true],
    ['begins_with(a, :v)', S('AQ=='), B(1), false],
    ['contains(a, :v)', B(1, 2, 254, 4), B(2, 254), true],
    ['contains(a, :v)', B(1, 2, 254, 4), B(2, 255), false],
    ['contains(a, :v)', L(M({ x: N(1) })), M({ x: N(1) }), true],
    ['contains(a, :v)', { NS: ['1'] }, S('1'), false],
    ['contains(a, :v)', { NS: ['1'] }, N(1), true],
    ['contains(a, :v)', { SS: ['ab'] }, S('a'), false],
    ['contains(a, :v)', { BS: ['AQ=='] }, B(1), true],
    ['size(a) = :v', S('é😀'), N(3), true],
    ['size(a) = :v', S(''), N(0), true],
    ['size(a) = :v', B(1, 2), N(2), true],
    ['size(a) >= :v', N(1), N(0), false],
    ['attribute_type(a, :v)', { NULL: true }, S('NULL'), true],
    ['a[0] = :v', M({ 0: N(1) }), N(1), false],
    ['attribute_exists(#proto) OR attribute_exists(a.toString) OR a = :v', M({}), N(1), false],
  ])('%s (case %#)', (text, a, v, expected) => {
    expect(holds(text, { a }, { ':v': v })).toBe(expected);
  });

  test('takes an absent item for one without attributes', () => {
    expect(holds('attribute_not_exists(a) AND a <> :s', undefined)).toBe(true);
    expect(holds('attribute_exists(a)', undefined)).toBe(false);
  });

  test('may be as deep as the parser allows', () => {
    expect(holds(`${'NOT '.repeat(299)}a = :n`, { a: N(2) })).toBe(true);
  });

  test('has the result of a naive evaluation', async () => {
    await fc.assert(
      fc.property(conditions, fc.array(smallItems, { minLength: 5 }), (condition, items) => {
        expect(items.map((item) => matches(condition, item))).toEqual(items.map((item) => naive(condition, item)));
      }),
    );
  });

  test('finds the same values equal as a comparison of their elements', async () => {
    await fc.assert(
      fc.property(fc.array(smallItems, { maxLength: 5 }), (items) => {
        const all = items.flatMap((item) => [M(item), ...Object.values(item)]);
        expect(all.filter((a) => all.some((b) => areEqual(a, b) !== valuesEqual(a, b)))).toEqual([]);
      }),
    );
  });
});

describe('the cost of a condition', () => {
  test('does not grow with the number of times that it names a large value', () => {
    let reads = 0;
    const element = {
      get N() {
        reads++;
        return '1';
      },
    };
    const item = { a: L(...times(1000, () => element), S('a')), b: L(...times(1000, () => element), S('b')) };
    const text = times(30, () => 'a IN (b, b, b) OR contains(a, :s) OR contains(b, a)').join(' OR ');
    expect(matches(parse('Condition', text), item)).toBe(false);
    expect(reads).toBeLessThanOrEqual(4000);
  });

  // The native search would take many minutes.
  test('is linear for parts that almost match everywhere', () => {
    const half = 'a'.repeat(100_000);
    const text = times(149, () => 'contains(a, :v)').join(' OR ');
    const values = { ':v': S(`${half}b${half}`), ':end': S(`${half}c`) };
    expect(holds(`NOT (${text}) AND contains(a, :end)`, { a: S(`${half.repeat(4)}c`) }, values)).toBe(true);
  });

  test('changes no answer when the searches have become expensive', async () => {
    const texts = (maxLength) =>
      fc.array(fc.string({ unit: fc.constantFrom('a', 'b', '\0'), maxLength, size: 'max' }), { maxLength: 8 });
    const expensive = ['x'.repeat(2001), 'x'.repeat(2000)];
    await fc.assert(
      fc.property(texts(20), texts(5), (wholes, parts) => {
        const searches = [expensive, ...wholes.flatMap((text) => parts.map((part) => [text, part]))];
        let listed = 0;
        const includes = newSearcher(() => (listed++, searches));
        expect(searches.map(includes)).toEqual(searches.map(([text, part]) => text.includes(part)));
        expect(listed).toBe(1);
      }),
    );
  });
});

const entry = (value) => Object.entries(value ?? {})[0] ?? [];
const bytesOf = (value) => ('S' in value ? Buffer.from(value.S) : Buffer.from(value.B, 'base64'));
const same = (a, b) => a !== undefined && b !== undefined && valuesEqual(a, b);
const bothOf = (types, a, b) => types.includes(entry(a)[0]) && entry(a)[0] === entry(b)[0];

function order(a, b) {
  if (bothOf(['N'], a, b)) return Number(a.N) - Number(b.N);
  return bothOf(['S', 'B'], a, b) ? Buffer.compare(bytesOf(a), bytesOf(b)) : NaN;
}

const naiveOperators = {
  AND: (a, b) => a && b,
  OR: (a, b) => a || b,
  NOT: (a) => !a,
  '=': same,
  '<>': (a, b) => !same(a, b),
  '<': (a, b) => order(a, b) < 0,
  '<=': (a, b) => order(a, b) <= 0,
  '>': (a, b) => order(b, a) < 0,
  '>=': (a, b) => order(b, a) <= 0,
  BETWEEN: (a, lower, upper) => order(lower, a) <= 0 && order(a, upper) <= 0,
  IN: (a, ...list) => list.some((b) => same(a, b)),
  attribute_exists: (a) => a !== undefined,
  attribute_not_exists: (a) => a === undefined,
  attribute_type: (a, type) => entry(a)[0] === type.S,
  begins_with: (a, b) => bothOf(['S', 'B'], a, b) && bytesOf(a).indexOf(bytesOf(b)) === 0,
  contains(a, b) {
    const [type, content] = entry(a);
    if (!Array.isArray(content)) return bothOf(['S', 'B'], a, b) && bytesOf(a).includes(bytesOf(b));
    return content.some((element) => same(type === 'L' ? element : { [type[0]]: element }, b));
  },
  size(a) {
    const [type, content] = entry(a);
    const length = type === 'B' ? bytesOf(a).length : type === 'M' ? Object.keys(content).length : content?.length;
    return type === 'N' || length === undefined ? undefined : N(length);
  },
};

function naive(node, item) {
  if (node.kind === 'value') return node.value;
  if (node.kind === 'path')
    return node.path.reduce((value, step) => value?.[typeof step === 'number' ? 'L' : 'M']?.[step], M(item));
  return naiveOperators[node.operator](...node.operands.map((operand) => naive(operand, item)));
}
