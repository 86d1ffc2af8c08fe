import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { glob } from '../../src/sentinel/glob.ts';

test.each([
  ['[-+]sdown', ['+sdown', '-sdown'], ['sdown', ',sdown', '+odown']],
  ['[^a-c]?', ['dx', '-😀'], ['bx', 'd']],
  ['[c-a]', ['b'], ['d']],
  [String.raw`\*[\]]`, ['*]'], ['a]']],
  ['[ab', ['a'], ['[ab']],
  ['', [''], ['a']],
])('the pattern %j matches as in Redis', (pattern, matching, others) => {
  expect([...matching, ...others].filter(glob(pattern))).toEqual(matching);
});

test('a pattern matches what its regular expression matches', async () => {
  const pattern = fc.string({ unit: fc.constantFrom('a', 'b', '*', '?', '[ab]', '[^a]'), maxLength: 6 });
  await fc.assert(
    fc.property(pattern, fc.array(fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 6 })), (source, texts) => {
      const expression = new RegExp(`^${source.replaceAll('?', '.').replaceAll('*', '.*')}$`, 'u');
      expect(texts.filter(glob(source))).toEqual(texts.filter((text) => expression.test(text)));
    }),
  );
});

test('a pattern that takes exponential time with backtracking gets its answer', () => {
  expect(glob(`${'*a'.repeat(127)}*b`)('a'.repeat(256))).toBe(false);
});
