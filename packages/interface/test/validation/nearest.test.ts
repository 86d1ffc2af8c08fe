import { expect, test } from 'vitest';
import { editDistance, nearest } from '../../src/validation/nearest.ts';

test('the nearest word by insertions, deletions, replacements and exchanges', () => {
  expect(editDistance('kitten', 'sitting')).toBe(3);
  expect(editDistance('', 'abc')).toBe(3);
  expect(editDistance('nmae', 'name')).toBe(1);
  expect(nearest('nmae', ['name', 'data-dir'])).toBe('name');
  expect(nearest('port', ['cors', 'data-dir'])).toBeUndefined();
  expect(nearest('dta-dir', ['name', 'data-dir', 'log-format'])).toBe('data-dir');
  expect(nearest('completely-else', ['name', 'data-dir'])).toBeUndefined();
});
