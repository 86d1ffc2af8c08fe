import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { KeyHistories } from '../../../src/store/mvcc/key-histories.ts';
import type { Version } from '../../../src/store/mvcc/version.ts';

const key = Uint8Array.of(0x6b);

/** The only version of a new key. */
function write(histories: KeyHistories, modRevision: number, bytes: number): Version {
  const value = new Uint8Array(bytes).fill(modRevision & 255);
  const fields = { key, value, modRevision, sub: 0, createRevision: 1, version: 1, lease: 0n };
  return histories.version(histories.append(histories.create(0), fields));
}

function expectIntact(version: Version, bytes: number): void {
  expect(Buffer.alloc(bytes, version.modRevision & 255).compare(version.value)).toBe(0);
}

/** Writes `count` records of 500 bytes, and drops all but every tenth. */
function thinned(histories: KeyHistories, count: number): Version[] {
  const all = Array.from({ length: count }, (_, i) => write(histories, i + 2, 500));
  for (const [i, { owner }] of all.entries()) if (i % 10 > 0) histories.dropOldest(owner);
  return all.filter((_, i) => i % 10 === 0);
}

test.each([0, 100])(
  'records keep their bytes whatever is dropped around them and wherever they are moved, beside %i MiB',
  async (mebibytes) => {
    const size = fc.oneof(fc.nat(200), fc.nat(3000), fc.constantFrom(0, 16_000, 20_000));
    const step = fc.record({ size, drops: fc.array(fc.nat(), { maxLength: 2 }) });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 200, size: 'max' }), (steps) => {
        const histories = new KeyHistories();
        histories.arena.memory.keep(mebibytes * 2 ** 20);
        const kept: { version: Version; bytes: number }[] = [];
        const gone: typeof kept = [];
        for (const [i, { size: bytes, drops }] of steps.entries()) {
          kept.push({ version: write(histories, i + 2, bytes), bytes });
          for (const drop of i < 40 ? [] : drops) {
            const [dropped] = kept.splice(drop % Math.max(kept.length, 1), 1);
            if (dropped === undefined) continue;
            histories.dropOldest(dropped.version.owner);
            gone.push(dropped);
          }
          histories.arena.tidy();
        }
        for (const { version, bytes } of [...kept, ...gone]) expectIntact(version, bytes);
        for (const { version, bytes } of kept) expectIntact(histories.version(version.id), bytes);
        expect(histories.arena.liveBytes).toBe(kept.reduce((sum, { version }) => sum + version.recordBytes, 0));
      }),
      { numRuns: 50 },
    );
  },
);

test('the surviving records take at most about twice their size', () => {
  const histories = new KeyHistories();
  const { arena } = histories;
  const kept = thinned(histories, 5000);
  expect(arena.heldBytes).toBeGreaterThan(arena.liveBytes * 9);
  expect(arena.isWasteful).toBe(true);
  while (!arena.isTidy) arena.tidy();
  const now = kept.map(({ id }) => histories.version(id));
  for (const version of now) expectIntact(version, 500);
  expect([...new Set(now.map(({ chunk }) => chunk))].reduce((sum, { bytes }) => sum + bytes.length, 0)).toBe(arena.heldBytes);
  expect(arena.heldBytes).toBeLessThan(arena.liveBytes * 2.2 + 2 * 65_536);
});

test('one call copies at most about 32 KiB, also out of a large chunk', () => {
  const histories = new KeyHistories();
  const kept = thinned(histories, 20_000);
  let chunks = kept.map(({ chunk }) => chunk);
  expect(chunks.at(-1)?.bytes.length).toBe(2 ** 20);
  while (!histories.arena.isTidy) {
    histories.arena.tidy();
    const before = chunks;
    chunks = kept.map(({ id }) => histories.arena.chunkOf(id));
    expect(chunks.filter((chunk, i) => chunk !== before[i]).length * 500).toBeLessThan(33 * 1024);
  }
});

test('empty chunks and large records are freed without defragmentation', () => {
  const histories = new KeyHistories();
  const many = Array.from({ length: 500 }, (_, i) => write(histories, i + 2, 500));
  const large = Array.from({ length: 50 }, (_, i) => write(histories, i + 600, 100_000));
  for (const { owner } of [...large, ...many]) histories.dropOldest(owner);
  expect(histories.arena.isTidy).toBe(true);
  expect(histories.arena.heldBytes).toBe(many.at(-1)?.chunk.bytes.length);
});

test('a small store takes little memory, and a large record does not close the current chunk', () => {
  const histories = new KeyHistories();
  const small = write(histories, 2, 10);
  expect(small.chunk.bytes.length).toBe(4096);
  const large = write(histories, 3, 100_000);
  expect(large.chunk).not.toBe(small.chunk);
  expect(write(histories, 4, 10).chunk).toBe(small.chunk);
});
