import { crc32, lastOf, noops, packPayloads, payloadOf, placeEntries } from '@quorate/interface';
import type { EntryBatch, Storage } from '@quorate/interface';
import { expectEqual, expectThat, unmet, throwsUsage } from '../expectation.ts';
import { succeeded, type OpenStorage, type StorageFixture } from './storage-fixture.ts';
import { roundOf, sampleEntries, sampleMeta, textsOf } from './samples.ts';
import type { StorageCase } from './storage-case.ts';

/** Cases about writing, reading and recovering a journal. */
export const journalCases: readonly StorageCase[] = [
  { name: 'a journal starts empty', needs: [], check: startsEmpty },
  { name: 'a journal recovers what was durable, without a close', needs: [], check: recovers },
  { name: 'a journal recovers the same after a close', needs: [], check: recoversAfterClose },
  {
    name: 'a journal numbers writes from 1 in every life, and reports them in order, once each is durable',
    needs: [],
    check: numbers,
  },
  { name: 'a journal writes nothing before it is flushed', needs: [], check: waitsForFlush },
  {
    name: 'a journal writes what is appended from within a completion only after its own flush',
    needs: [],
    check: appendsWithin,
  },
  { name: 'a journal keeps the hard state until another one is written', needs: [], check: keepsHardState },
  { name: 'a journal truncates before it appends, over a restart too', needs: [], check: truncates },
  { name: 'a journal forgets what was truncated, also where nothing takes its place', needs: [], check: truncatesOnly },
  { name: 'a journal keeps holes visible and believes only the newest record of a position', needs: [], check: keepsHoles },
  { name: 'a journal keeps kinds, epochs, checksums and payloads as they are', needs: [], check: keepsEntries },
  { name: 'a journal reads at most the bytes asked for, but at least one entry', needs: [], check: readsWithinBounds },
  { name: 'a journal forgets what was compacted', needs: [], check: compacts },
  { name: 'a journal never lowers its compaction point', needs: [], check: compactionStays },
  { name: 'a journal recovers the newest snapshot mark, and counts growth from it', needs: [], check: marks },
  {
    name: 'a journal applies the parts of a batch in their order: mark, truncation, entries, compaction',
    needs: [],
    check: ordersParts,
  },
  { name: 'a journal hands out every configuration above the compaction point', needs: [], check: configs },
  { name: 'a journal never lets the commit hint fall', needs: [], check: commitStays },
  { name: 'a journal finishes what is queued when it is closed', needs: [], check: finishesQueue },
  { name: 'a journal tells metrics in plain numbers and short texts', needs: [], check: stats },
  { name: 'a journal tells metrics before it is opened and after it is closed', needs: [], check: statsWhileClosed },
];

const texts = (instance: OpenStorage): Record<number, string> => textsOf(instance.recovered.tail);

async function startsEmpty(fixture: StorageFixture): Promise<void> {
  const { recovered } = await fixture.start();
  const nothing = { hardState: undefined, snapshot: undefined, commit: 0, runs: [], tail: [], configs: [], damaged: [] };
  expectEqual(recovered, nothing, 'a new journal holds nothing');
}

async function recovers(fixture: StorageFixture): Promise<void> {
  const first = await fixture.start();
  const hardState = Uint8Array.of(5, 0, 9);
  await first.write({ entries: [sampleEntries(1, ['a', 'b'])], hardState });
  await first.write({ entries: [sampleEntries(3, ['c', ''], roundOf(2))], commit: 2 });
  const again = await fixture.restart();
  const { recovered } = again;
  expectEqual(recovered.hardState, hardState, 'the hard state is recovered');
  expectEqual(recovered.commit, 2, 'the commit index is recovered');
  expectEqual(recovered.runs, [run(1, 2, 1), run(3, 4, 2)], 'recovered.runs has the index range and epoch of all entries');
  expectEqual(texts(again), { 3: 'c', 4: '' }, 'the payloads above the commit index are recovered');
  expectEqual(recovered.damaged, [], 'recovered.damaged is empty');
  expectEqual(await again.readAll({ from: 1, to: 4 }), { 1: 'a', 2: 'b', 3: 'c', 4: '' }, 'all entries can be read');
}

function run(from: number, to: number, round: number, owner = 0): object {
  return { from, to, epoch: { round, owner } };
}

async function recoversAfterClose(fixture: StorageFixture): Promise<void> {
  const first = await fixture.start();
  await first.write({ entries: [sampleEntries(1, ['a', 'b'])], commit: 1 });
  await first.close();
  const again = await fixture.start();
  expectEqual([again.recovered.commit, texts(again)], [1, { 2: 'b' }], 'a closed journal is recovered');
}

async function numbers(fixture: StorageFixture): Promise<void> {
  for (const from of [1, 4]) {
    const instance = await fixture.restart();
    expectEqual(instance.append({ entries: [sampleEntries(from, ['a'])] }), 1, 'the first write after open has the number 1');
    expectEqual(instance.append({ entries: [sampleEntries(from + 1, ['b'])] }), 2, 'write numbers increase by 1');
    instance.journal.flush();
    await fixture.harness.until(() => instance.isDurable(2), 'both writes become durable');
    expectEqual(await instance.write({ entries: [sampleEntries(from + 2, ['c'])] }), 3, 'write numbers continue after a flush');
    await fixture.drain();
    const rising = instance.durable.every((write, i) => write > (instance.durable[i - 1] ?? 0));
    expectThat(
      rising && instance.durable.at(-1) === 3,
      () => `onDurable reports increasing write numbers, up to the last write (got ${instance.durable.join()})`,
    );
  }
}

async function waitsForFlush(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  instance.append({ entries: [sampleEntries(1, ['a'])] });
  await fixture.drain();
  expectEqual(instance.durable, [], 'nothing is durable before flush');
  const again = await fixture.restart();
  expectEqual(again.recovered.runs, [], 'nothing is written before flush');
}

async function appendsWithin(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  instance.onDurable = (write) => {
    if (write === 1) instance.append({ entries: [sampleEntries(2, ['b'])], commit: 1 });
  };
  await instance.write({ entries: [sampleEntries(1, ['a'])] });
  await fixture.drain();
  expectEqual(instance.durable, [1], 'a batch that is appended inside onDurable waits for the next flush');
  instance.journal.flush();
  await fixture.harness.until(() => instance.isDurable(2), 'the second write becomes durable');
  expectEqual(instance.durable, [1, 2], 'onDurable reports writes in order');
}

async function keepsHardState(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await instance.write({ hardState: Uint8Array.of(1, 2, 3) });
  await instance.write({ entries: [sampleEntries(1, ['a'])] });
  const again = await fixture.restart();
  expectEqual(again.recovered.hardState, Uint8Array.of(1, 2, 3), 'a batch without a hard state keeps the previous one');
  await again.write({ hardState: Uint8Array.of(9) });
  await again.write({ hardState: new Uint8Array(0) });
  expectEqual(
    (await fixture.restart()).recovered.hardState,
    new Uint8Array(0),
    'the newest hard state is recovered, even if it is empty',
  );
}

async function truncates(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await instance.write({ entries: [sampleEntries(1, ['a', 'b', 'c', 'd'])], commit: 1 });
  await instance.write({ truncateFrom: 3, entries: [sampleEntries(3, ['C'], roundOf(2))], commit: 1 });
  expectEqual(await instance.readAll({ from: 1, to: 9 }), { 1: 'a', 2: 'b', 3: 'C' }, 'truncated entries cannot be read');
  const again = await fixture.restart();
  expectEqual(again.recovered.runs, [run(1, 2, 1), run(3, 3, 2)], 'truncated entries are not recovered');
  expectEqual(texts(again), { 2: 'b', 3: 'C' }, 'recovered.tail holds only entries that were not truncated');
}

async function truncatesOnly(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await instance.write({ entries: [sampleEntries(1, ['a', 'b', 'c'])] });
  await instance.write({ truncateFrom: 2 });
  expectEqual(await instance.readAll({ from: 1, to: 9 }), { 1: 'a' }, 'truncated entries cannot be read');
  const again = await fixture.restart();
  expectEqual(again.recovered.runs, [run(1, 1, 1)], 'truncated entries are not recovered');
  await again.write({ truncateFrom: 1 });
  expectEqual((await fixture.restart()).recovered.runs, [], 'the whole log can be truncated');
}

async function keepsHoles(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  const ballot = { round: 2, owner: 3 };
  await instance.write({ entries: [sampleEntries(1, ['a', 'b', 'c']), sampleEntries(7, ['g', 'h'])] });
  await instance.write({ entries: [sampleEntries(2, ['B'], ballot), noops(5, 1, ballot)] });
  await instance.write({ entries: [sampleEntries(7, ['G'], ballot)] });
  const expected = { 1: 'a', 2: 'B', 3: 'c', 5: '', 7: 'G', 8: 'h' };
  expectEqual(await instance.readAll({ from: 1, to: 9 }), expected, 'a read returns the entry last written at each index');
  const again = await fixture.restart();
  const runs = [run(1, 1, 1), run(2, 2, 2, 3), run(3, 3, 1), run(5, 5, 2, 3), run(7, 7, 2, 3), run(8, 8, 1)];
  expectEqual(again.recovered.runs, runs, 'holes in the log appear as gaps in recovered.runs');
  expectEqual(texts(again), expected, 'the entry last written at each index is recovered');
  expectEqual(
    await again.readAll({ from: 1, to: 9 }),
    expected,
    'after a restart, a read returns the entry last written at each index',
  );
}

/** Entries as plain objects, for comparisons. */
function entriesOf(batches: readonly EntryBatch[]): Record<number, object> {
  const found: Record<number, object> = {};
  for (const batch of batches) {
    const { first, kind, epoch, checksums } = batch;
    for (let index = first; index <= lastOf(batch); index++)
      found[index] = { kind, epoch, payload: payloadOf(batch, index), checksum: checksums[index - first] };
  }
  return found;
}

async function keepsEntries(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  const crc = (bytes: Uint8Array): number => crc32(bytes, 0);
  const large = Uint8Array.from({ length: 150_000 }, (_, i) => (i * 7) & 255);
  // This batch has several payloads in one chunk, which begins in the middle of a larger buffer.
  const shared = Uint8Array.from({ length: 30 }, (_, i) => i);
  const parts = [shared.subarray(3, 10), shared.subarray(10, 10), shared.subarray(10, 21)];
  const packed = { ...packPayloads(parts, crc), body: [shared.subarray(3, 21)] };
  const far = { round: 2 ** 53 - 1, owner: 2 ** 48 - 1 };
  const written = [
    placeEntries(packPayloads([large, new Uint8Array(0), Uint8Array.of(0)], crc), 1, roundOf(1), 'command'),
    noops(4, 3, roundOf(2)),
    sampleEntries(7, ['a configuration'], roundOf(2), 'config'),
    placeEntries(packed, 8, far, 'command'),
    sampleEntries(
      11,
      Array.from({ length: 3_000 }, (_, i) => `${i}`),
      far,
    ),
  ];
  const expected = entriesOf(written);
  for (const batch of written) await instance.write({ entries: [batch] });
  const all = { from: 1, to: 3_010 };
  expectEqual(entriesOf(await readWhole(instance, all)), expected, 'entries are read as they were written');
  const again = await fixture.restart();
  expectEqual(entriesOf(again.recovered.tail), expected, 'entries are recovered as they were written');
  expectEqual(entriesOf(await readWhole(again, all)), expected, 'entries are read as they were written after a restart');
}

async function readWhole(
  instance: OpenStorage,
  { from, to }: { readonly from: number; readonly to: number },
): Promise<EntryBatch[]> {
  const found: EntryBatch[] = [];
  for (let next = from; next <= to;) {
    const entries = await instance.read({ from: next, to }, 100_000);
    const last = entries === 'compacted' ? undefined : entries.at(-1);
    if (entries === 'compacted' || last === undefined) break;
    found.push(...entries);
    next = lastOf(last) + 1;
  }
  return found;
}

async function readsWithinBounds(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await instance.write({ entries: [sampleEntries(1, ['aaaa', 'bbbb']), sampleEntries(3, ['cccc', 'dddd'])] });
  const read = async (from: number, maxBytes: number): Promise<unknown> => {
    const entries = await instance.read({ from, to: 4 }, maxBytes);
    return entries === 'compacted' ? entries : textsOf(entries);
  };
  expectEqual(await read(1, 1), { 1: 'aaaa' }, 'a read returns at least one entry');
  expectEqual(await read(2, 4), { 2: 'bbbb' }, 'a read returns at most maxBytes');
  expectEqual(await read(3, 8), { 3: 'cccc', 4: 'dddd' }, 'a read returns all entries that fit into maxBytes');
  expectEqual(await read(5, 8), {}, 'a read beyond the end of the log returns no entries');
  const all = { 1: 'aaaa', 2: 'bbbb', 3: 'cccc', 4: 'dddd' };
  expectEqual(await instance.readAll({ from: 1, to: 4 }, 5), all, 'consecutive small reads return the whole range');
}

async function compacts(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await instance.write({ entries: [sampleEntries(1, ['a', 'b', 'c', 'd'])], commit: 4 });
  await instance.write({ compactBelow: 3, commit: 4 });
  expectEqual(await instance.readAll({ from: 2, to: 4 }), 'compacted', 'a read of compacted entries returns "compacted"');
  expectEqual(await instance.readAll({ from: 3, to: 4 }), { 3: 'c', 4: 'd' }, 'entries from the compaction point on can be read');
  const again = await fixture.restart();
  expectEqual(again.recovered.runs, [run(3, 4, 1)], 'compacted entries are not recovered');
  expectEqual(
    await again.readAll({ from: 1, to: 4 }),
    'compacted',
    'a read of compacted entries returns "compacted" after a restart',
  );
}

async function compactionStays(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await instance.write({ entries: [sampleEntries(1, ['a', 'b', 'c', 'd'])], compactBelow: 3, commit: 4 });
  // A journal may refuse the compacted entry or ignore it.
  throwsUsage(() => instance.append({ entries: [sampleEntries(2, ['b', 'c'])], compactBelow: 2, commit: 4 }));
  await instance.write({ compactBelow: 2, commit: 4 });
  const rule = 'entries below the highest compactBelow stay compacted, even if they are written again';
  expectEqual(await instance.readAll({ from: 2, to: 4 }), 'compacted', rule);
  expectEqual((await fixture.restart()).recovered.runs, [run(3, 4, 1)], rule);
}

async function marks(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await instance.write({ entries: [sampleEntries(1, ['x'.repeat(5_000)])], commit: 1 });
  expectThat(instance.journal.grownBytes() > 5_000, 'grownBytes counts the bytes written');
  await instance.write({ snapshotMark: sampleMeta(40, 123), truncateFrom: 1, compactBelow: 41, commit: 1 });
  expectThat(instance.journal.grownBytes() < 5_000, 'grownBytes counts from the newest snapshot mark');
  const { recovered } = await fixture.restart();
  expectEqual(recovered.snapshot, sampleMeta(40, 123), 'the snapshot mark is recovered with all its fields');
  expectEqual(recovered.commit, 40, 'the recovered commit index is at least the index of the snapshot');
  expectEqual(recovered.runs, [], 'truncated entries are not recovered');
}

async function ordersParts(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await instance.write({ entries: [sampleEntries(1, ['a', 'b', 'c', 'd'])], commit: 1 });
  await instance.write({
    snapshotMark: sampleMeta(2),
    truncateFrom: 3,
    entries: [sampleEntries(3, ['C', 'D'], roundOf(3))],
    hardState: Uint8Array.of(3),
    compactBelow: 2,
    commit: 3,
  });
  const again = await fixture.restart();
  const { snapshot, runs, hardState, commit } = again.recovered;
  expectEqual(snapshot?.index, 2, 'the snapshot mark is recovered');
  expectEqual(runs, [run(2, 2, 1), run(3, 4, 3)], 'a batch truncates first, then appends, then compacts');
  expectEqual(
    [hardState, commit, texts(again)],
    [Uint8Array.of(3), 3, { 4: 'D' }],
    'the hard state, commit index and tail of the last batch are recovered',
  );
}

async function configs(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  const config = (index: number): EntryBatch => sampleEntries(index, [`c${index}`], roundOf(1), 'config');
  await instance.write({ entries: [config(1), sampleEntries(2, ['a']), config(3)] });
  await instance.write({ entries: [config(4)], commit: 3 });
  await instance.write({ compactBelow: 2, commit: 3 });
  const again = await fixture.restart();
  expectEqual(textsOf(again.recovered.configs), { 3: 'c3', 4: 'c4' }, 'configurations are recovered, whether committed or not');
  expectThat(
    again.recovered.configs.every(({ kind }) => kind === 'config'),
    'recovered.configs holds only entries of the kind "config"',
  );
  expectEqual(texts(again), { 4: 'c4' }, 'recovered.tail begins above the commit index');
}

async function commitStays(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await instance.write({ entries: [sampleEntries(1, ['a', 'b'])], commit: 2 });
  await instance.write({ hardState: Uint8Array.of(1), commit: 0 });
  expectEqual((await fixture.restart()).recovered.commit, 2, 'the highest commit index ever written is recovered');
}

async function finishesQueue(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  instance.append({ entries: [sampleEntries(1, ['a'])] });
  await instance.close();
  expectEqual(texts(await fixture.start()), { 1: 'a' }, 'queued writes are durable after close');
}

async function stats(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await instance.write({ entries: [sampleEntries(1, ['a'])] });
  for (const [name, value] of Object.entries(instance.journal.stats())) {
    const plain = typeof value === 'number' ? Number.isFinite(value) : typeof value === 'string' && value.length < 100;
    expectThat(plain, `stats are plain numbers and short texts (${name}: ${String(value)})`);
  }
}

/** A member's status includes them from `Storage.open` on, and may be read after the member has stopped. */
async function statsWhileClosed(fixture: StorageFixture): Promise<void> {
  const expectStats = ({ journal }: Storage, when: string): void => {
    try {
      journal.stats();
    } catch (error) {
      throw unmet(`journal.stats() works ${when} (got ${String(error)})`);
    }
  };
  const storage = fixture.harness.storage();
  succeeded(await fixture.open(storage), 'open');
  expectStats(storage, 'before the journal is opened');
  const instance = await fixture.restart();
  await instance.close();
  expectStats(instance.storage, 'after close');
}
