import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { flipBits } from './bit-flips.ts';

test('no partition answers wrongly after any of 200 bit flips', { timeout: 600_000 }, async () => {
  const mix = [
    /\.sst$/u,
    /\.log$/u,
    /^MANIFEST/u,
    /\.sst$/u,
    /\.blob$/u,
    /\.log$/u,
    /^MANIFEST/u,
    /^(?:CURRENT|IDENTITY|OPTIONS)/u,
  ];
  let drawn = 0;
  const random = (): number => createHash('sha256').update(String(drawn++)).digest().readUInt32BE() / 2 ** 32;
  const outcomes = await flipBits(Array.from({ length: 25 }, () => mix).flat(), random);
  console.log([...new Set(outcomes)].map((kind) => `${kind}: ${outcomes.filter((one) => one === kind).length}`));
  // RocksDB drops the batches behind a damaged part of its log in silence, so such a database is older than the journal.
  expect(new Set(outcomes)).toEqual(
    new Set(['right', 'E_DATA_DAMAGED', 'E_DATA_DAMAGED at the start', 'E_DATA_OLD at the start']),
  );
});
