import { packPayloads, payloadOf, placeEntries } from '@quorate/interface';
import type { EntryBatch } from '@quorate/interface';
import { expect, test } from 'vitest';
import { readEntries, recoveredOf } from '../src/memory-journal.ts';
import { emptyReplicaContent } from '../src/memory-medium.ts';
import { PayloadBlocks } from '../src/payload-blocks.ts';

const mib = 2 ** 20;
const entry = (index: number, bytes = mib) =>
  placeEntries(
    packPayloads([new Uint8Array(bytes).fill(index)], () => 0),
    index,
    { round: 1, owner: 1 },
    'config',
  );
const isIntact = (run: EntryBatch) => Buffer.compare(payloadOf(run, run.first), payloadOf(entry(run.first), run.first)) === 0;

function filled() {
  const content = emptyReplicaContent(new PayloadBlocks());
  const { log } = content;
  const bufferOf = (index: number) => log.slice({ from: index, to: index })[0]?.body[0]?.buffer;
  const isCopied = (run: EntryBatch) => (log.put(run), bufferOf(run.first) !== run.body[0]?.buffer);
  const append = (count: number) => Array.from({ length: count }, () => isCopied(entry(log.last + 1)));
  return { content, log, bufferOf, isCopied, append, copied: append(12) };
}

test('only runs of a middle size in a long log are copied', () => {
  const { log, copied, isCopied, append } = filled();
  expect(copied.indexOf(true)).toBe(4);
  expect([entry(13, 16_383), entry(14, 16_384), entry(15, 2 * mib)].map(isCopied)).toEqual([false, true, false]);
  log.compact(15);
  expect(append(3)).toEqual([false, false, true]);
});

test('a block is used again once all its entries are compacted, and readers keep what they got', () => {
  const { content, log, bufferOf, append } = filled();
  const [first, second] = [bufferOf(5), bufferOf(12)];
  const { tail, configs } = recoveredOf(content);
  const read = readEntries(content, { from: 1, to: 12 }, Infinity) as EntryBatch[];
  log.compact(12);
  append(12);
  expect([16, 19, 20].map((index) => [first, second].indexOf(bufferOf(index)))).toEqual([0, 0, -1]);
  expect([...tail, ...configs, ...read, ...log.slice({ from: 12, to: 24 })].filter(isIntact)).toHaveLength(49);
  log.compact(13);
  append(4);
  expect(bufferOf(28) === second).toBe(true);
});

test('a block stays while an entry needs it that came before a lower one', () => {
  const { log, append } = filled();
  for (const index of [20, 13, 14, 15]) log.put(entry(index));
  log.compact(16);
  append(16);
  expect(log.slice({ from: 20, to: 20 }).map(isIntact)).toEqual([true]);
});

test('spare blocks are dropped by a compaction that frees none', () => {
  const { log, bufferOf, append } = filled();
  const first = bufferOf(5);
  for (const below of [9, 10]) log.compact(below);
  append(2);
  expect(bufferOf(14) === first).toBe(false);
});
