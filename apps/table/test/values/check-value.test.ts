import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ApiError } from '../../src/errors.ts';
import { isCanonicalBase64 } from '../../src/values/base64.ts';
import { checkItem, checkValue } from '../../src/values/check-value.ts';
import { valueDepth } from '../../src/values/size.ts';
import { items } from '../support/arbitraries.ts';

function nested(depth: number): unknown {
  let value: unknown = { S: 'x' };
  for (let level = 1; level < depth; level++) value = level % 2 === 0 ? { L: [value] } : { M: { a: value } };
  return value;
}

test('a canonical item passes unchanged', async () => {
  await fc.assert(
    fc.property(items, (item) => JSON.stringify(checkItem(JSON.parse(JSON.stringify(item)))) === JSON.stringify(item)),
  );
});

test('numbers become canonical at any depth, and fields that are null or unknown are dropped', () => {
  expect(
    checkValue({
      L: [{ N: '1.0', S: null, other: 1 }, { M: { a: { NS: ['1e1', '-0'] } } }, { BOOL: 'false' }, { NULL: 'true' }],
    }),
  ).toEqual({
    L: [{ N: '1' }, { M: { a: { NS: ['10', '0'] } } }, { BOOL: false }, { NULL: true }],
  });
});

test("the names of JavaScript's own properties are ordinary names", () => {
  const item = checkItem(JSON.parse('{"__proto__":{"S":"x"}}'));
  expect(Object.entries(item)).toEqual([['__proto__', { S: 'x' }]]);
  expect('constructor' in item).toBe(false);
});

test('32 levels are allowed, and more are refused without exhausting the stack', () => {
  expect(valueDepth(checkValue(nested(32)))).toBe(32);
  expect(() => checkItem({ a: nested(32) })).not.toThrow();
  for (const depth of [33, 100_000]) expect(() => checkItem({ a: nested(depth) })).toThrow('Nesting Levels have exceeded');
});

test.each<[unknown, string]>([
  [{}, 'AttributeValue is empty'],
  [null, 'AttributeValue is empty'],
  [{ s: 'x' }, 'AttributeValue is empty'],
  [{ S: 'x', N: '1' }, 'more than one datatypes'],
  [{ NULL: false }, 'must have the value of true'],
  [{ SS: [] }, 'An string set  may not be empty'],
  [{ NS: [] }, 'An number set  may not be empty'],
  [{ BS: [] }, 'Binary sets should not be empty'],
  [{ SS: ['a', 'a'] }, 'Input collection [a, a] contains duplicates.'],
  [{ NS: ['1', '1.0'] }, 'Input collection contains duplicates'],
  [{ BS: ['YQ==', 'YQ=='] }, 'of type BS contains duplicates.'],
  [{ S: 'a\uD800' }, 'lone surrogate'],
  [{ SS: ['\uDC00\uD800'] }, 'lone surrogate'],
  [{ M: { '\uD800': { S: '' } } }, 'lone surrogate'],
  [{ M: { '': { S: '' } } }, 'Empty attribute name'],
  [{ M: { ['é'.repeat(32_768)]: { S: '' } } }, 'Attribute name is too large'],
])('invalid value %# is a ValidationException', (json, message) => {
  expect(() => checkValue(json)).toThrow(
    expect.objectContaining({ type: 'ValidationException', message: expect.stringContaining(message) }),
  );
});

test('JSON of the wrong type is a SerializationException', () => {
  const scalars = [{ S: 1 }, { S: {} }, { N: 1.5 }, { B: true }, { B: 'YQ' }, { B: 'YR==' }, { BOOL: 1 }, { BOOL: 'maybe' }];
  for (const json of ['x', [], { L: {} }, { L: ['x'] }, { M: [] }, { SS: 'a' }, { SS: [null] }, ...scalars]) {
    expect(() => checkValue(json), JSON.stringify(json)).toThrow(expect.objectContaining({ type: 'SerializationException' }));
  }
});

test('no JSON causes any error but an ApiError', async () => {
  const type = fc.constantFrom('S', 'N', 'B', 'BOOL', 'NULL', 'L', 'M', 'SS', 'NS', 'BS');
  const isHandled = (json: unknown): boolean => {
    try {
      return Object.keys(checkValue(json)).length === 1;
    } catch (error) {
      return error instanceof ApiError;
    }
  };
  await fc.assert(fc.property(fc.dictionary(type, fc.jsonValue({ maxDepth: 2 }), { maxKeys: 2 }), isHandled));
});

test("only Node's own spelling of base64 is canonical", async () => {
  await fc.assert(
    fc.property(fc.uint8Array(), (bytes) => {
      const text = Buffer.from(bytes).toString('base64');
      expect(isCanonicalBase64(text)).toBe(true);
    }),
  );
  const quads = fc.string({ unit: fc.constantFrom('A', 'B', 'E', 'Q', '=', '-', '\n'), minLength: 4, maxLength: 4 });
  const texts = fc.array(quads, { maxLength: 2 }).map((parts) => parts.join(''));
  await fc.assert(
    fc.property(texts, (text) => isCanonicalBase64(text) === (Buffer.from(text, 'base64').toString('base64') === text)),
    { numRuns: 2000 },
  );
});
