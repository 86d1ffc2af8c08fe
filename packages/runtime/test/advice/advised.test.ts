import { expect, test } from 'vitest';
import { advised, factOf, withAdvice } from '../../src/advice/advised.ts';
import { failure, lostData, lostDataAdvice } from '@quorate/interface';

const lost = lostData('E_JOURNAL_CORRUPT', '/srv/my--data-dir is corrupt.');

test('a part gives advice that holds for everybody', () => {
  expect(lost).toMatchObject({ code: 'E_JOURNAL_CORRUPT', exit: 65, text: `/srv/my--data-dir is corrupt. ${lostDataAdvice}` });
});

test.each([
  ['operator', 'etcdctl member remove ID'],
  ['member', 'removeMember(id)'],
  ['node', 'removeNode(name)'],
] as const)('%s is told how to replace a member, and the fact stays as it is', (audience, how) => {
  const { text, code, exit } = advised(lost, audience);
  expect([code, exit]).toEqual(['E_JOURNAL_CORRUPT', 65]);
  expect(text).toMatch(/^\/srv\/my--data-dir is corrupt\. Start the member with a copy/u);
  expect(text).toContain(how);
  expect(text).not.toContain(lostDataAdvice);
});

test('advice is worded once', () => {
  const forNode = advised(lost, 'node');
  expect(advised(forNode, 'member')).toBe(forNode);
  expect(factOf(forNode)).toBe(lost.fact);
});

test('the fields of a failure go into its advice', () => {
  const fields = { engine: 'rocksdb' };
  const failed = failure('E_ENGINE', { fact: 'no engine.', advice: 'Pass one.', reason: 'other-engine', fields }, 78);
  expect(advised(failed, 'operator').text).toBe('no engine. Pass --engine rocksdb. The data was not changed.');
  expect(advised(failed, 'node').text).toBe('no engine. Pass the option engine: rocksdb(). The data was not changed.');
});

test('a failure of a newer part, or one that was given another text, keeps its text', () => {
  for (const failed of [
    { ...lost, reason: 'newer' as never },
    { ...lost, text: `in the mirror: ${lost.text}` },
  ])
    expect(advised(failed, 'member')).toBe(failed);
  expect(withAdvice({ ...lost, text: 'wrapped.' }, 'Wait.').text).toBe('wrapped. Wait.');
});
