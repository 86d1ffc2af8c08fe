import { readFileSync } from 'node:fs';
import { advice, filled } from '@quorate/interface/internal';
import { inOptionTerms } from '@quorate/member/internal';
import { expect, test } from 'vitest';
import { inNodeTerms } from '../../src/api/node-terms.ts';

/** A text as it is written, sent and shown to an operator. The other wordings are given where they differ. `x` is any value. */
interface Recorded {
  readonly written: string;
  readonly member?: string;
  readonly node?: string;
}

const { current } = JSON.parse(readFileSync(new URL('recorded-advice.json', import.meta.url), 'utf8')) as {
  readonly current: readonly Recorded[];
};

test.each(current)('$written', ({ written, member = written, node = member }) => {
  expect(inOptionTerms(written)).toBe(member);
  expect(inNodeTerms(written)).toBe(node);
  // A node's directory is an embedded member, and an error may pass a boundary both as an event and as an exception.
  expect([inOptionTerms(member), inNodeTerms(member), inOptionTerms(node)]).toEqual([member, node, node]);
});

test('the record has every entry of the catalogue, as it is written', () => {
  const written = Object.values(advice).map((entry) => filled('operator' in entry ? entry.operator : entry.member, 'x'));
  expect(written.filter((wording) => !current.some((text) => text.written.includes(wording)))).toEqual([]);
});
