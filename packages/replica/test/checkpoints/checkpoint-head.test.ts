import { crc32 } from '@quorate/interface';
import { expect, test } from 'vitest';
import { decodeHead } from '../../src/checkpoints/checkpoint-head.ts';

function withChecksum(...words: number[]): Uint8Array {
  const bytes = Buffer.alloc(4 * words.length + 4);
  for (const [i, word] of words.entries()) bytes.writeUInt32LE(word, 4 * i);
  bytes.writeUInt32LE(crc32(bytes.subarray(0, -4), 0), bytes.length - 4);
  return bytes;
}

test('a head that is too short is damaged although its checksum fits, as that of four zeros does', () => {
  expect([withChecksum(), withChecksum(1), withChecksum(2, 0)].map(decodeHead)).toEqual(['damaged', 'damaged', 'newer']);
});
