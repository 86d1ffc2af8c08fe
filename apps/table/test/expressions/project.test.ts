import { expect, test } from 'vitest';
import { project } from '../../src/expressions/project.ts';
import { checkItem } from '../../src/values/check-value.ts';
import { L, M, N, parse, plain, times } from './support.ts';

const item = checkItem({ a: N(1), l: L(...times(11, N), M({ x: N(1), y: N(2) })), m: M({ 0: N(0), x: L() }) });

test.each([
  ['a, m.x', { a: N(1), m: M({ x: L() }) }],
  ['l[10], l[11].y, l[2], l[12]', { l: L(N(2), N(10), M({ y: N(2) })) }],
  ['b, #proto, a.x, l[11].z, l[2147483647], m[0]', {}],
])('the projection %s', (text, expected) => {
  expect(plain(project(item, parse('Projection', text)))).toEqual(expected);
});

test('a projection takes the whole of an attribute that it also names in part', () => {
  expect(plain(project(item, [['m', 'x'], ['m'], ['m', 'y']]))).toEqual(plain({ m: item.m }));
});
