import { failure, noEpoch } from '@quorate/interface';
import type { EntryBatch, Journal } from '@quorate/interface';
import { expect, test } from 'vitest';
import { envelopeBytes, envelopeKinds, writeEnvelope } from '../../src/apply/envelope.ts';
import type { EnvelopeKind } from '../../src/apply/envelope.ts';
import { encodeJson } from '../../src/eras/era.ts';
import { findSeal, sealIn } from '../../src/eras/find-seal.ts';
import { eraAfter } from '../fixtures/sample-era.ts';

/** An entry whose command is the record of a seal for `index`. */
function entryOf(kind: EnvelopeKind, index: number): Uint8Array {
  const envelope = new Uint8Array(envelopeBytes(kind));
  writeEnvelope(new DataView(envelope.buffer), 0, {
    kind,
    origin: 1,
    incarnation: 1,
    sequence: 1,
    position: undefined,
    number: 1,
  });
  return Buffer.concat([envelope, encodeJson(eraAfter(index))]);
}

const seal = (index: number) => entryOf(envelopeKinds.seal, index);
const command = entryOf(envelopeKinds.command, 1);

function batch(first: number, ...entries: Uint8Array[]): EntryBatch {
  let end = 0;
  const ends = Uint32Array.from(entries, ({ length }) => (end += length));
  return { first, count: ends.length, epoch: noEpoch, kind: 'command', body: [Buffer.concat(entries)], ends, checksums: ends };
}

function search(to: number, read: Journal['read']): unknown[] {
  const results: unknown[] = [];
  findSeal({ read } as Journal, { from: 1, to }, (result) => results.push(result));
  return results;
}

test('the first valid seal is found in any batch and at any position', () => {
  expect(sealIn([batch(1, command), batch(2, command, seal(3)), batch(4, seal(4))])).toBe(3);
});

test('a command with the bytes of a seal, a seal for another index and a configuration do not count', () => {
  expect(sealIn([batch(1, command, seal(3)), { ...batch(3, seal(3)), kind: 'config' }])).toBeUndefined();
});

test.each([
  [19_999, undefined],
  [20_000, 20_000],
  [20_001, 20_000],
])('a synchronous journal is searched up to %i, one entry at a time', (to, expected) => {
  expect(search(to, ({ from }, _bytes, done) => done([batch(from, from === 20_000 ? seal(from) : command)]))).toEqual([expected]);
});

test('the search continues after an answer that comes later', () => {
  const answers: (() => void)[] = [];
  const results = search(9, ({ from }, _bytes, done) =>
    answers.push(() => done([batch(from, seal(5)), batch(from + 1, command)])),
  );
  for (const answer of answers) answer();
  expect([results, answers.length]).toEqual([[5], 3]);
});

test('the search ends at compacted entries, and passes on a failure', () => {
  const failed = failure('E_INTERNAL', 'unreadable', 70);
  expect(search(9, (_range, _bytes, done) => done('compacted'))).toEqual([undefined]);
  expect(search(9, (_range, _bytes, done) => done(failed))).toEqual([failed]);
});
