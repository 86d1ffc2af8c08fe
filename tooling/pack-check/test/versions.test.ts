import { expect, test } from 'vitest';
import { bundleVersion, withRelease } from '../next-versions.mjs';
import { versionProblems } from '../version-problems.mjs';

const one = (folder: string, version: string, more: object = {}) => ({
  folder,
  manifest: { name: `@s/${folder}`, version, ...more },
});
const before = [one('a', '0.0.0'), one('b', '0.3.0'), one('c', '0.0.0', { private: true })];
const changelog = () => '# A\n\n## 0.1.0\n\n### Minor Changes\n';

test('a package gets a version without the others', () => {
  const after = [one('a', '0.1.0'), one('b', '0.3.0', { dependencies: { '@s/a': 'workspace:^', other: '^1.0.0' } })];
  expect(versionProblems(before, after, changelog)).toEqual([]);
});

test.each([
  ['a would be released as 0.0.0', [one('a', '0.0.0')]],
  ['CHANGELOG.md says nothing about 0.2.0', [one('a', '0.2.0')]],
  ['asks for @s/a ^0.1.0', [one('a', '0.1.0'), one('b', '0.3.0', { dependencies: { '@s/a': '^0.1.0' } })]],
  ['c is private', [one('c', '0.0.1', { private: true })]],
])('tells that %s', (words, after) => {
  expect(versionProblems(before, after, changelog).join('\n')).toContain(words);
});

test.each([
  ['0.0.0', '0.0.0', '0.1.0', '0.1.0'],
  ['0.4.2', '0.1.0', '0.1.1', '0.4.3'],
  ['0.4.2', '0.1.5', '0.2.0', '0.5.0'],
  ['0.4.2', '1.1.0', '1.2.0', '0.4.3'],
  ['0.4.2', '1.1.0', '2.0.0', '0.5.0'],
  ['1.4.2', '1.1.0', '1.1.1', '1.4.3'],
  ['1.4.2', '1.1.0', '1.2.0', '1.5.0'],
  ['1.4.2', '0.1.0', '0.2.0', '2.0.0'],
])('the bundle %s, with a package that goes from %s to %s, becomes %s', (version, from, to, expected) => {
  expect(
    bundleVersion(version, [
      { from: '0.7.0', to: '0.7.1' },
      { from, to },
    ]),
  ).toBe(expected);
});

test("a release takes the unreleased steps of the bundle's changelog, and leaves the introduction above them", () => {
  const head = '# quorate\n\nIntroduction.\n\n## Unreleased\n';
  const first = withRelease(`${head}\n- A step.\n`, '0.1.0', '- `a` 0.1.0\n');
  const firstSection = '\n## 0.1.0\n\n- `a` 0.1.0\n\n- A step.\n';
  expect(first).toBe(head + firstSection);
  expect(withRelease(first, '0.1.1', '- `a` 0.1.1\n')).toBe(`${head}\n## 0.1.1\n\n- \`a\` 0.1.1\n${firstSection}`);
});
