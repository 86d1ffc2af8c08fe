import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseExpressions } from '../../src/expressions/parse-expressions.ts';
import { pathsOfCondition, updatedPaths } from '../../src/expressions/syntax.ts';
import { conditions, N, parse, plain, print, refusal, S, times, updates } from './support.ts';

const syntax = (token, near) => `Syntax error; token: "${token}", near: "${near}"`;
const redundant = 'The expression has redundant parentheses;';
const reserved = 'Attribute name is a reserved keyword; reserved keyword:';
const misused = 'The function is not allowed to be used this way in an expression; function:';
const noName = 'An expression attribute name used in the document path is not defined; attribute name:';
const noValue = 'An expression attribute value used in expression is not defined; attribute value:';
const wrongCount = 'Incorrect number of operands for operator or function; operator or function:';
const wrongType = 'Incorrect operand type for operator or function;';
const tooMany = 'The expression contains too many operators; operator count: 301';
const tooDeep = 'The expression has redundant parentheses or too many operators; nesting levels: 602';
const clash = (kind, one, two) =>
  `Two document paths ${kind} with each other; must remove or rewrite one of these paths; path one: ${one}, path two: ${two}`;
const bounds = (rule, lower, upper) =>
  `The BETWEEN operator requires ${rule}; lower bound operand: AttributeValue: ${lower}, upper bound operand: AttributeValue: ${upper}`;

const refused = {
  Condition: [
    ['', 'The expression can not be empty;'],
    ['a = :s'.padEnd(4097), 'Expression size has exceeded the maximum allowed size; expression size: 4097'],
    ['  ', syntax('<EOF>', '  ')],
    ['a', syntax('<EOF>', 'a')],
    ['(a)', syntax('<EOF>', ')')],
    ['(NOT a)', syntax(')', 'a)')],
    ['(a AND b = :s)', syntax('AND', 'a AND b')],
    ['(a = b) = c', syntax('=', ') = c')],
    ['a = (b = c)', syntax('=', 'b = c')],
    ['a == :s', syntax('=', '== :s')],
    ['a = :', syntax(':', '= :')],
    ['a[01] = :s', syntax('1', '01]')],
    ['a[-1] = :s', syntax('-', '[-1')],
    ['_a = :s', syntax('_', '_a')],
    ['😀 = :s', syntax('😀', '😀 =')],
    ['a.between = :s', syntax('between', '.between =')],
    ['a IN ()', syntax(')', '()')],
    ['name = :none AND', syntax('<EOF>', 'AND')],
    ['name = :s AND ((a = :s))', redundant],
    ['a = ((:s))', redundant],
    ['name = :s AND Size(a) = :n', 'Invalid function name; function: Size'],
    ['constructor(a)', 'Invalid function name; function: constructor'],
    ['if_not_exists(a, :s) = :s', 'The function is not allowed in a condition expression; function: if_not_exists'],
    ['size(name)', `${misused} size`],
    ['NOT size(a)', `${misused} size`],
    ['attribute_exists(a) = :bool', `${misused} attribute_exists`],
    ['a = :none AND b.Status = :s', `${reserved} Status`],
    ['a[2147483648] = :s', 'List index is not within the allowable range; index: [2147483648]'],
    [`a${'[0]'.repeat(32)} = :s`, 'The document path has too many nesting levels; nesting levels: 33'],
    ['#none = :s', `${noName} #none`],
    ['a = :none AND #none = :s', `${noValue} :none`],
    ['contains(a)', `${wrongCount} contains, number of operands: 1`],
    ['attribute_exists(:s)', 'Operator or function requires a document path; operator or function: attribute_exists'],
    ['begins_with(a, :n) AND b = :none', `${wrongType} operator or function: begins_with, operand type: N`],
    ['size(size(a)) = :n', `${wrongType} operator or function: size, operand type: N`],
    ['a < :bool', `${wrongType} operator or function: <, operand type: BOOL`],
    ['attribute_type(a, :n)', `${wrongType} operator or function: attribute_type, operand type: N`],
    ['attribute_type(a, :s)', 'Invalid attribute type name found; type: s, valid types: {B,NULL,SS,BOOL,L,BS,N,NS,S,M}'],
    [
      '#a.b[1] = a.b[1]',
      'The first operand must be distinct from the remaining operands for this operator or function; operator: =, first operand: [a, b, [1]]',
    ],
    ['a BETWEEN :ten AND :n', bounds('upper bound to be greater than or equal to lower bound', '{N:10}', '{N:1}')],
    ['a BETWEEN :n AND :s', bounds('same data type for lower and upper bounds', '{N:1}', '{S:s}')],
    [`a IN (${times(101, () => ':s').join()})`, 'The IN operator is provided with too many operands; number of operands: 101'],
    [times(151, () => 'a = :s').join(' OR '), tooMany],
    [`${'NOT '.repeat(1020)}a = :s`, tooMany],
    ['('.repeat(4096), tooDeep],
    ['size('.repeat(819), tooDeep],
  ],
  Update: [
    ['PUT a = :s', syntax('PUT', 'PUT a')],
    ['SET a = :s,', syntax('<EOF>', ',')],
    ['SET a = :n + :n + :n', syntax('+', ':n + :n')],
    ['SET a = (:n + :n) + :n', syntax('+', ') + :n')],
    ['ADD a b', syntax('b', 'a b')],
    ['SET a = ((b + c))', redundant],
    ['SET a = f(:none) SET name = :s', `${reserved} name`],
    ['SET a = size(b)', 'The function is not allowed in an update expression; function: size'],
    ['set a = :none remove b set c = :s', 'The "SET" section can only be used once in an update expression;'],
    ['SET a = :none, #none = :s', `${noName} #none`],
    ['SET a.b = :s, a[0] = :s REMOVE c, #a', clash('overlap', '[a, b]', '[a]')],
    ['SET a = :s + :s REMOVE a[1].b', clash('overlap', '[a]', '[a, [1], b]')],
    ['REMOVE a.b.c, a[0]', clash('conflict', '[a, b, c]', '[a, [0]]')],
    ['SET b = :s + :n ADD a :l', `${wrongType} operator: ADD, operand type: LIST, typeSet: ALLOWED_FOR_ADD_OPERAND`],
    ['DELETE a :n', `${wrongType} operator: DELETE, operand type: NUMBER, typeSet: ALLOWED_FOR_DELETE_OPERAND`],
    ['SET a = b - :s', `${wrongType} operator or function: -, operand type: S`],
    ['SET a = list_append(:ss, b)', `${wrongType} operator or function: list_append, operand type: SS`],
    ['SET a = if_not_exists(b)', `${wrongCount} if_not_exists, number of operands: 1`],
    ['SET a = if_not_exists(:s, b)', 'Operator or function requires a document path; operator or function: if_not_exists'],
    [`SET ${times(301, (i) => `a${i}=b+c`).join()}`, tooMany],
    ['SET a='.padEnd(4096, '('), tooDeep],
  ],
  Projection: [
    ['a b', syntax('b', 'a b')],
    ['a, :none', syntax(':none', ', :none')],
    ['#none, zone', `${reserved} zone`],
    ['a, b, a', clash('overlap', '[a]', '[a]')],
  ],
  Filter: [['abort = :s', `${reserved} abort`]],
  KeyCondition: [['a = :none', `${noValue} :none`]],
};

describe.each(Object.entries(refused))('a %sExpression', (kind, cases) => {
  test.each(cases.map(([text, message]) => [text.slice(0, 50), text, message]))('is refused: %j', (_, text, message) => {
    expect(refusal(() => parse(kind, text))).toBe(`Invalid ${kind}Expression: ${message}`);
  });
});

describe('the parser', () => {
  test.each([
    ['Condition', '(a) = (:s) AND (size((b))) > :n', 'a = :s AND size(b) > :n'],
    ['Condition', '((a = :s) OR (attribute_exists(b)))', 'a = :s OR attribute_exists(b)'],
    ['Condition', 'NOT a = :s AND b = :s OR c = :s AND d = :s', '((NOT (a = :s)) AND b = :s) OR (c = :s AND d = :s)'],
    ['Condition', '#a [ 1 ] . b\t=\r\n:s', 'a[1].b=:s'],
    ['Update', 'SET a = ((b) + (:n))', 'set a=b+:n'],
  ])('reads the %s %j as %j', (kind, text, same) => {
    expect(parse(kind, text)).toEqual(parse(kind, same));
  });

  test('accepts what is at the limits', () => {
    const texts = [
      'a = :s'.padEnd(4096),
      `a IN (${times(100, () => ':s').join()})`,
      `${'(NOT'.repeat(299)}((a) = :s)${')'.repeat(299)}`,
      `a${'[2147483647]'.repeat(31)} BETWEEN :s AND :s`,
    ];
    expect(texts.map((text) => refusal(() => parse('Condition', text)))).toEqual(texts.map(() => undefined));
  });

  test('lists the paths of conditions and updates, and takes a placeholder for one name', () => {
    expect(pathsOfCondition(parse('Filter', 'size(a[0]) = :n OR NOT b IN (#dot, :s)'))).toEqual([['a', 0], ['b'], ['a.b']]);
    expect(updatedPaths(parse('Update', 'REMOVE a.b SET c = d ADD e :n'))).toEqual([['a', 'b'], ['c'], ['e']]);
  });

  test('reads back any tree that is printed', async () => {
    await fc.assert(
      fc.property(conditions, updates, (condition, update) => {
        expect(plain(parseExpressions(print(condition, update)))).toEqual(plain({ condition, update }));
      }),
    );
  });

  test('throws nothing but ValidationException for random and for damaged text', async () => {
    const words = 'a b #a :s :n :l :none ( ( ) ) , . [ ] 0 = < + NOT AND OR IN BETWEEN SET ADD REMOVE size contains list_append';
    const token = fc.oneof(fc.constantFrom(...words.split(' ')), fc.string({ unit: 'binary', maxLength: 2 }));
    const edits = fc.array(fc.tuple(fc.nat(), fc.nat(2), fc.array(token, { maxLength: 2 })), { minLength: 1, maxLength: 3 });
    await fc.assert(
      fc.property(conditions, updates, edits, fc.array(token), (condition, update, edits, random) => {
        const request = print(condition, update);
        const damaged = [request.ConditionExpression, request.UpdateExpression].map((text) => {
          const tokens = text.match(/[#:]?\w+|<[=>]|>=|\S/g);
          for (const [at, removed, added] of edits) tokens.splice(at % (tokens.length + 1), removed, ...added);
          return tokens;
        });
        for (const tokens of [random, ...damaged]) {
          for (const kind of Object.keys(refused))
            refusal(() => parse(kind, tokens.join(' '), request.ExpressionAttributeValues));
        }
      }),
    );
  });
});

describe('a key condition', () => {
  test('has the attribute on the left', () => {
    expect(parse('KeyCondition', '(:n < b) AND #a = :s')).toEqual([
      { name: 'b', operator: '>', values: [N(1)] },
      { name: 'a', operator: '=', values: [S('s')] },
    ]);
    expect(parse('KeyCondition', 'a BETWEEN :s AND :t AND begins_with(b, :s)')).toEqual([
      { name: 'a', operator: 'BETWEEN', values: [S('s'), S('t')] },
      { name: 'b', operator: 'begins_with', values: [S('s')] },
    ]);
  });

  test.each([
    ['a = :s OR b = :s', 'Invalid operator used in KeyConditionExpression: OR'],
    ['a = :s AND b <> :s', 'Invalid operator used in KeyConditionExpression: <>'],
    ['contains(a, :s)', 'Invalid operator used in KeyConditionExpression: contains'],
    ['size(a) = :n', 'KeyConditionExpressions cannot contain nested operations'],
    ['a.b = :s', 'KeyConditionExpressions cannot have conditions on nested attributes'],
    ['begins_with(:s, a)', 'begins_with operator must have the key attribute as its first operand'],
    ['a = b', 'Multiple attribute names used in one condition'],
    [':s = :t', 'No key attribute specified'],
    ['a > :s AND a < :t', 'KeyConditionExpressions must only contain one condition per key'],
    ['a = :s AND b = :s AND c = :s', 'Conditions can be of length 1 or 2 only'],
  ])('cannot be %j', (text, message) => {
    expect(refusal(() => parse('KeyCondition', text))).toContain(message);
  });
});

describe('placeholders', () => {
  const withNames = (names) => ({ ProjectionExpression: 'a', ExpressionAttributeNames: names });
  const withValues = (values) => ({ FilterExpression: 'a = b', ExpressionAttributeValues: values });

  test.each([
    ['ExpressionAttributeNames can only be specified when using expressions', { ExpressionAttributeNames: {} }],
    ['can only be specified when using expressions: FilterExpression is null', { ...withNames(), ExpressionAttributeValues: {} }],
    ['ExpressionAttributeNames must not be empty', withNames({})],
    ['ExpressionAttributeValues must not be empty', withValues({})],
    ['ExpressionAttributeNames contains invalid key: Syntax error; key: "#a-b"', withNames({ '#a-b': 'a' })],
    ['ExpressionAttributeValues contains invalid key: Syntax error; key: "#a"', withValues({ '#a': N(1) })],
    ['contains an empty key', withNames({ '': 'a' })],
    ['a key that is too long; size of key: 256', withNames({ ['#'.padEnd(256, 'a')]: 'a' })],
    ['Empty attribute name for key #a', withNames({ '#a': '' })],
    ['unpaired surrogate for key #a', withNames({ '#a': '\uD800' })],
    ['must be less than 65536 bytes for key #a', withNames({ '#a': 'é'.repeat(32_768) })],
    ['ExpressionAttributeValues exceeds max size', withValues({ ':a': S('a'.repeat(2 ** 20)), ':b': S('a'.repeat(2 ** 20)) })],
    ['Value provided in ExpressionAttributeNames unused in expressions: keys: {#a, #b}', withNames({ '#a': 'a', '#b': '😀' })],
    ['Value provided in ExpressionAttributeValues unused in expressions: keys: {:a}', withValues({ ':a': N(1) })],
  ])('are refused: %s', (message, request) => {
    expect(refusal(() => parseExpressions(request, 'Scan'))).toContain(message);
  });

  test('are not needed without expressions', () => {
    expect(parseExpressions({})).toEqual({});
  });
});
