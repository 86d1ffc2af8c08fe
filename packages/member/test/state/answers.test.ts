import { decodeText } from '@quorate/interface';
import { expect, test } from 'vitest';
import { encodeAnswer, storedReply } from '../../src/state/answers.ts';

test('a session stores the same bytes for an exception as in older releases', () => {
  const stored = (answer: object) => decodeText(storedReply(encodeAnswer(answer)));
  expect(stored({ error: 'no', thrown: { name: 'Error' } })).toBe('{"error":"no"}');
  for (const answer of [{}, { reply: { thrown: 1 } }, { error: 'no', refusal: { code: 'E_STATE_MACHINE', thrown: {} } }])
    expect(stored(answer)).toBe(JSON.stringify(answer));
});
