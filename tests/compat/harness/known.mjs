// The released shell programs also run this file: `node known.mjs RECORDED ANSWER` fails unless the answer has all that was recorded.
import assert from 'node:assert/strict';
import { basename } from 'node:path';
import process from 'node:process';

const isObject = (value) => typeof value === 'object' && value !== null;

/**
 * Reduces an answer to what can be compared with a recorded one. Objects may have gained fields, but lists must have the same length. A
 * recorded "*" stands for any value.
 */
export function known(answer, recorded) {
  if (recorded === '*' && answer !== undefined) return '*';
  if (Array.isArray(answer) && Array.isArray(recorded)) return answer.map((item, i) => known(item, recorded[i]));
  if (!isObject(answer) || !isObject(recorded)) return answer;
  return Object.fromEntries(Object.keys(recorded).map((key) => [key, known(answer[key], recorded[key])]));
}

if (basename(process.argv[1]) === 'known.mjs') {
  const [recorded, answer] = process.argv.slice(2).map((text) => JSON.parse(text));
  assert.deepEqual(known(answer, recorded), recorded);
}
