import { expect, test } from 'vitest';
import { checkNode, reaches } from '../node-version.mjs';

test.each([
  ['26.15.1', true],
  ['26.2.0', true],
  ['26.1.3', false],
  ['24.16.0', false],
  ['27.0.0', true],
])('says whether Node %s is at least the minimum', (version, expected) => {
  expect(reaches(version, '>=26.2')).toBe(expected);
});

test('names the version it found and the one it needs', () => {
  expect(() => checkNode('>=26', '24.0.0')).toThrow('This is Node 24.0.0; Quorate needs >=26.');
});
