import { expect, test } from 'vitest';
import { filled, splitCode, translator } from '../../src/internal.ts';

test('the longest entry matches, and no entry sees the output of another', () => {
  const translate = translator(
    [
      { operator: 'a', member: 'b' },
      { operator: 'a (1)', member: 'c' },
      { operator: 'b', member: 'd' },
    ],
    ['operator'],
    'member',
  );
  expect(translate('a, a (1), b')).toBe('b, c, d');
});

test('a word is carried over, and inserted literally', () => {
  const translate = translator([{ node: 'the option {} of x', operator: '--{}' }], ['node'], 'operator');
  expect(translate('Set the option zone of x.')).toBe('Set --zone.');
  expect(filled('"{}"', '$&')).toBe('"$&"');
});

test.each([
  ['E_NO_GROUP: a: E_X: b\nc', 'E_NO_GROUP', 'a: E_X: b\nc'],
  ['see E_USAGE: a', undefined, 'see E_USAGE: a'],
  ['E_USAGE', undefined, 'E_USAGE'],
])('splitCode(%j)', (message, code, text) => {
  expect(splitCode(message)).toEqual({ code, text });
});
