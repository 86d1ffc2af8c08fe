import { crc32, packPayloads, placeEntries } from '@quorate/interface';
import type { EntryBatch } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { EntryCursor } from '../../src/apply/entry-cursor.ts';

/** Builds a batch with one chunk for each list of payload sizes. */
function batchOf(...chunks: readonly (readonly number[])[]): { batch: EntryBatch; payloads: Uint8Array[] } {
  let seed = 0;
  const groups = chunks.map((sizes) => sizes.map((length) => Uint8Array.from({ length }, () => (seed += 131) % 251)));
  const packed = packPayloads(groups.flat(), (bytes) => crc32(bytes, 0));
  const body = groups.map((group) => Uint8Array.from(group.flatMap((payload) => [...payload])));
  return { batch: placeEntries({ ...packed, body }, 1, { round: 1, owner: 0 }, 'command'), payloads: groups.flat() };
}

/** Returns the payloads from `position` up to the first corrupt one. */
function walk(batch: EntryBatch, position = 0, cursor = new EntryCursor(crc32), isChecked = false): Uint8Array[] {
  const payloads: Uint8Array[] = [];
  cursor.open(batch, position, isChecked);
  for (let i = position; i < batch.count && cursor.next(); i++) payloads.push(cursor.chunk.slice(cursor.start, cursor.end));
  return payloads;
}

const mixed = () => batchOf([40, 0, 41, 2049, 7], [], [60], [1, 300, 0]);

describe('EntryCursor', () => {
  test('yields the payloads from any position, across chunks', () => {
    const { batch, payloads } = mixed();
    const cursor = new EntryCursor(crc32);
    for (let position = 0; position < batch.count; position++)
      expect(walk(batch, position, cursor)).toEqual(payloads.slice(position));
  });

  test('verifies small neighbours with one call', () => {
    let calls = 0;
    const cursor = new EntryCursor((bytes, seed) => {
      calls += 1;
      return crc32(bytes, seed);
    });
    expect(walk(batchOf(Array.from({ length: 100 }, (_, i) => 200 + i)).batch, 0, cursor)).toHaveLength(100);
    expect(calls).toBe(2);
  });

  test('stops exactly at the entry whose bytes, checksum or end are corrupt', () => {
    for (let position = 0; position < 5; position++) {
      const damages = [
        ({ body: [chunk = new Uint8Array(0)], ends }: EntryBatch) => chunk.fill(255, (ends[position] ?? 0) - 1, ends[position]),
        ({ checksums }: EntryBatch) => checksums.fill(1, position, position + 1),
        ({ ends }: EntryBatch) => ends.fill((ends[position] ?? 0) - 1, position, position + 1),
      ];
      for (const damage of damages) {
        const { batch } = batchOf([40, 41, 42, 3000, 43]);
        damage(batch);
        expect(walk(batch)).toHaveLength(position);
      }
    }
  });

  test('refuses a payload outside its chunk, even if the checksums were verified', () => {
    const { batch } = batchOf([40, 41], [42]);
    batch.ends[1] = 82;
    expect(walk(batch, 0, new EntryCursor(crc32), true)).toHaveLength(1);
  });
});
