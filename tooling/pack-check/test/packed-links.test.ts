import { expect, test } from 'vitest';
import { brokenLinks, withAbsoluteLinks } from '../packed-links.mjs';

const of = { folder: 'packages/a', files: ['dist', 'proto', 'guide.md'], repository: { url: 'git+https://example.org/r.git' } };
const packed = ['dist/index.js', 'proto/a.proto', 'guide.md'];

test.each([
  ['[x](../../docs/b.md#c)', '[x](https://example.org/r/blob/main/docs/b.md#c)'],
  ['[`x`](test/golden)', '[`x`](https://example.org/r/blob/main/packages/a/test/golden)'],
  ['[x]: ../b', '[x]: https://example.org/r/blob/main/packages/b'],
])('%s leads to the repository once packed', (text, expected) => {
  expect(brokenLinks(text, packed)).toHaveLength(1);
  expect(withAbsoluteLinks(text, of)).toBe(expected);
});

test.each(['[x](guide.md#a)', '[x](./proto)', '[x](#a)', '[x](https://example.org)', '`a[0](b)`', '```ts\na[0](b);\n```'])(
  '%s stays as it is',
  (text) => {
    expect(brokenLinks(text, packed)).toEqual([]);
    expect(withAbsoluteLinks(text, of)).toBe(text);
  },
);
