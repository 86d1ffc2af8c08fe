import { crc32, encodeText } from '@quorate/interface';
import { expect, test } from 'vitest';
import { fingerprintOf, hasChecksum } from '../../src/apply/same-command.ts';
import { applicationKey } from '../../src/deploys/application.ts';

const plain = { [applicationKey]: {} };
const keys = (count: number) => Array.from({ length: count }, (_, i) => `"k${i}":${i}`);

test.each([
  ['{"a":1,"b":[{"c":2,"d":3}]}', '{"b":[{"d":3,"c":2}],"a":1}', true],
  ['{"__proto__":1,"a":{}}', '{"a":{},"__proto__":1}', true],
  ['{"__proto__":1}', '{"__proto__":2}', false],
  ['[1,2]', '[2,1]', false],
  ['{"a":1,"b":2}', '{"a":2,"b":1}', false],
  ['{"0":1}', '[1]', false],
])('%s and %s are the same command: %s', (first, second, isSame) => {
  const [a, b] = [encodeText(first), encodeText(second)];
  expect(fingerprintOf(a, plain) === fingerprintOf(b, plain)).toBe(isSame);
  expect(hasChecksum(b, plain, crc32(a, 0))).toBe(isSame);
  // The commands of other state machines are only bytes.
  expect([fingerprintOf(a, {}) === fingerprintOf(b, {}), hasChecksum(b, {}, crc32(a, 0))]).toEqual([false, false]);
});

test('commands with the same CRC-32 have different fingerprints, also if they are no JSON', () => {
  const [a, b] = [encodeText('plumless'), encodeText('buckeroo')];
  expect(crc32(a, 0)).toBe(crc32(b, 0));
  expect(fingerprintOf(a, plain)).not.toBe(fingerprintOf(b, plain));
});

test('a checksum cannot rule out a command with too many orders of its keys', () => {
  const verdicts = [6, 7].map((count) => hasChecksum(encodeText(`{${keys(count).join()}}`), plain, 1));
  expect(verdicts).toEqual([false, undefined]);
});
