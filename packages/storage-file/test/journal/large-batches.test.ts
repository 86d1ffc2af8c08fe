import { crc32, packPayloads, placeEntries } from '@quorate/interface';
import { expect, test } from 'vitest';
import { createBatchEncoder } from '../../src/format/batch-encoder.ts';
import { checkAppend } from '../../src/format/check-append.ts';

function batchOf(count: number, payloadBytes: number) {
  const payload = new Uint8Array(payloadBytes);
  const checksum = crc32(payload, 0);
  const payloads = packPayloads(
    Array.from({ length: count }, () => payload),
    () => checksum,
  );
  return { entries: [placeEntries(payloads, 1, { round: 1, owner: 0 }, 'command')], commit: 0 };
}

test.each([2048, 4097])('refuses a batch of %i MiB, which recovery could not read', (count) => {
  expect(() => checkAppend(batchOf(count, 2 ** 20), 1, undefined)).toThrow(expect.objectContaining({ code: 'E_USAGE' }));
});

test('encodes a batch with more chunks than a call can have arguments', () => {
  const state = { commit: 0, below: 1, firstGeneration: 1, grownBytes: 0 };
  const location = { generation: 1, sequence: 1, chain: 0, offset: 64, segmentBytes: 4096 };
  const encode = createBatchEncoder({ group: 0, salt: 0 }, crc32);
  expect(encode({ batches: [batchOf(600_000, 1)], state, restate: undefined }, location).chunks.length).toBe(600_002);
});
