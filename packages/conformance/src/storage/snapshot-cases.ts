import { crc32, isFailure } from '@quorate/interface';
import type { Failure, SnapshotMeta, SnapshotWriter } from '@quorate/interface';
import { expectEqual, expectThat } from '../expectation.ts';
import { refused, succeeded, type OpenStorage, type StorageFixture } from './storage-fixture.ts';
import { sampleMeta } from './samples.ts';
import type { StorageCase } from './storage-case.ts';

/** Cases about stored snapshots. */
export const snapshotCases: readonly StorageCase[] = [
  ...[0, 1, 65_536, 200_000].map((count) => ({
    name: `a snapshot of ${count} bytes comes back in any parts, over a crash`,
    needs: [],
    check: (fixture: StorageFixture) => roundTrips(fixture, count),
  })),
  {
    name: 'snapshots are listed with the newest first, and all but the named ones are removed',
    needs: [],
    check: listsAndRemoves,
  },
  { name: 'a snapshot is not listed before it is finished', needs: [], check: hidesUnfinished },
  { name: 'a snapshot that is being written outlasts removeAllBut and the end of another one', needs: [], check: sparesWriter },
  { name: 'an unfinished snapshot is resumed in the same life and after a close', needs: [], check: resumes },
  { name: 'an unfinished snapshot is resumed after a crash where it ended', needs: ['keepsPartials'], check: resumesAfterCrash },
  {
    name: 'an unfinished snapshot never becomes a wrong one, whatever a crash left of it',
    needs: [],
    check: neverFinishesCorrupt,
  },
  { name: 'a snapshot starts again where it was told to', needs: [], check: startsAgain },
  { name: 'a snapshot whose bytes do not match their checksum is refused', needs: [], check: refusesChecksum },
  { name: 'a snapshot that is not there is a failure, and leaves the others alone', needs: [], check: failsOnUnknownSnapshot },
];

function bytesOf(count: number, seed = 1): Uint8Array {
  return Uint8Array.from({ length: count }, (_, i) => (i * 13 + seed * 101 + (i >>> 9)) & 255);
}

async function writer(
  fixture: StorageFixture,
  instance: OpenStorage,
  meta: SnapshotMeta,
  resume = false,
): Promise<SnapshotWriter> {
  const result = await fixture.callOnce<SnapshotWriter | Failure>('writer', (done) =>
    instance.snapshots.writer(meta, resume, done),
  );
  return succeeded(result, 'writer');
}

/** Writes in chunks, through one reused buffer: the caller may change the bytes of a chunk once its write has completed. */
async function write(fixture: StorageFixture, target: SnapshotWriter, bytes: Uint8Array): Promise<void> {
  const scratch = new Uint8Array(50_000);
  for (let at = 0; at < bytes.length; at += scratch.length) {
    const count = Math.min(scratch.length, bytes.length - at);
    scratch.set(bytes.subarray(at, at + count));
    const before = target.offset;
    const failed = await fixture.callOnce<Failure | undefined>('write', (done) => target.write(scratch.subarray(0, count), done));
    expectThat(failed === undefined, () => `write succeeds (got ${failed?.text})`);
    expectEqual(target.offset, before + count, 'the offset of a snapshot writer counts the bytes written');
    scratch.fill(0);
  }
}

function finish(fixture: StorageFixture, target: SnapshotWriter, checksum: number): Promise<SnapshotMeta | Failure> {
  return fixture.callOnce<SnapshotMeta | Failure>('finish', (done) => target.finish(checksum, done));
}

async function keep(fixture: StorageFixture, instance: OpenStorage, index: number, bytes: Uint8Array): Promise<SnapshotMeta> {
  const target = await writer(fixture, instance, sampleMeta(index));
  expectEqual(target.offset, 0, 'a new snapshot begins at 0');
  await write(fixture, target, bytes);
  return succeeded(await finish(fixture, target, crc32(bytes, 0)), 'finish');
}

async function list(fixture: StorageFixture, instance: OpenStorage): Promise<readonly SnapshotMeta[]> {
  return succeeded(
    await fixture.callOnce<readonly SnapshotMeta[] | Failure>('list', (done) => instance.snapshots.list(done)),
    'list',
  );
}

async function ids(fixture: StorageFixture, instance: OpenStorage): Promise<string[]> {
  return (await list(fixture, instance)).map(({ id }) => id);
}

function read(
  fixture: StorageFixture,
  instance: OpenStorage,
  part: { readonly id: string; readonly offset: number; readonly maxBytes: number },
): Promise<Uint8Array | Failure> {
  return fixture.callOnce<Uint8Array | Failure>('read', (done) =>
    instance.snapshots.read(part.id, part.offset, part.maxBytes, done),
  );
}

async function readWhole(fixture: StorageFixture, instance: OpenStorage, id: string, maxBytes: number): Promise<Uint8Array> {
  const parts: number[] = [];
  for (;;) {
    const part = succeeded(await read(fixture, instance, { id, offset: parts.length, maxBytes }), 'read');
    expectThat(part.length <= maxBytes, 'a read returns at most maxBytes');
    if (part.length === 0) return Uint8Array.from(parts);
    for (const byte of part) parts.push(byte);
  }
}

async function roundTrips(fixture: StorageFixture, count: number): Promise<void> {
  const bytes = bytesOf(count);
  const meta = await keep(fixture, await fixture.start(), 10, bytes);
  expectEqual(meta, sampleMeta(10, count), "finish returns the snapshot's metadata with its size in bytes");
  const instance = await fixture.restart();
  expectEqual(await list(fixture, instance), [meta], 'a finished snapshot survives a crash, with its metadata');
  for (const size of [1_000_000, 70_001, 50_000])
    expectEqual(
      await readWhole(fixture, instance, meta.id, size),
      bytes,
      `a snapshot is unchanged when it is read in chunks of ${size} bytes`,
    );
  const middle = succeeded(await read(fixture, instance, { id: meta.id, offset: count >>> 1, maxBytes: 10 }), 'read');
  expectEqual(
    middle,
    bytes.subarray(count >>> 1, (count >>> 1) + 10),
    'a read from the middle of a snapshot returns the right bytes',
  );
}

async function listsAndRemoves(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  for (const index of [10, 30, 20]) await keep(fixture, instance, index, bytesOf(100, index));
  expectEqual(
    await ids(fixture, instance),
    ['snap-30', 'snap-20', 'snap-10'],
    'list returns the snapshot with the highest index first',
  );
  instance.snapshots.removeAllBut(['snap-20', 'snap-99']);
  await fixture.drain();
  expectEqual(await ids(fixture, instance), ['snap-20'], 'removeAllBut removes all snapshots except the given ones');
  expectEqual(
    await readWhole(fixture, instance, 'snap-20', 1_000),
    bytesOf(100, 20),
    'a snapshot that removeAllBut keeps is unchanged',
  );
  instance.snapshots.removeAllBut([]);
  await fixture.drain();
  expectEqual(await ids(fixture, instance), [], 'removeAllBut([]) removes all snapshots');
}

async function hidesUnfinished(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  const target = await writer(fixture, instance, sampleMeta(10));
  await write(fixture, target, bytesOf(100));
  expectEqual(await ids(fixture, instance), [], 'an unfinished snapshot is not listed');
  target.abort();
  expectEqual(await ids(fixture, instance), [], 'an aborted snapshot is not listed');
  expectEqual(await ids(fixture, await fixture.restart()), [], 'an unfinished snapshot is not listed after a crash');
}

/** A member may take a snapshot of its own while it fetches a newer one. */
async function sparesWriter(fixture: StorageFixture): Promise<void> {
  const bytes = bytesOf(1_000);
  const instance = await fixture.start();
  const target = await writer(fixture, instance, sampleMeta(20));
  await write(fixture, target, bytes.subarray(0, 600));
  await keep(fixture, instance, 10, bytesOf(100, 2));
  instance.snapshots.removeAllBut(['snap-10']);
  await fixture.drain();
  await write(fixture, target, bytes.subarray(600));
  succeeded(await finish(fixture, target, crc32(bytes, 0)), 'finish');
  expectEqual(
    await readWhole(fixture, instance, 'snap-20', 1_000),
    bytes,
    'a snapshot keeps the bytes written before a clean-up',
  );
}

async function resumes(fixture: StorageFixture): Promise<void> {
  const bytes = bytesOf(150_000);
  const which = sampleMeta(10, bytes.length);
  const instance = await fixture.start();
  const first = await writer(fixture, instance, which);
  await write(fixture, first, bytes.subarray(0, 60_000));
  first.abort();
  const second = await writer(fixture, instance, which, true);
  expectEqual(second.offset, 60_000, 'a resumed snapshot writer continues after the last written byte');
  await write(fixture, second, bytes.subarray(60_000, 90_000));
  second.abort();
  await instance.close();
  const later = await fixture.start();
  const third = await writer(fixture, later, which, true);
  expectEqual(third.offset, 90_000, 'after a close, a resumed snapshot writer continues after the last written byte');
  await write(fixture, third, bytes.subarray(90_000));
  expectEqual(
    succeeded(await finish(fixture, third, crc32(bytes, 0)), 'finish'),
    which,
    'finish returns the metadata of a resumed snapshot',
  );
  expectEqual(await readWhole(fixture, later, which.id, 100_000), bytes, 'a resumed snapshot has all its bytes');
}

async function resumesAfterCrash(fixture: StorageFixture): Promise<void> {
  const bytes = bytesOf(150_000);
  const which = sampleMeta(10, bytes.length);
  const first = await writer(fixture, await fixture.start(), which);
  await write(fixture, first, bytes.subarray(0, 90_000));
  const instance = await fixture.restart();
  const second = await writer(fixture, instance, which, true);
  expectEqual(second.offset, 90_000, 'a resumed snapshot writer continues after the last written byte');
  await write(fixture, second, bytes.subarray(90_000));
  succeeded(await finish(fixture, second, crc32(bytes, 0)), 'finish');
  expectEqual(await readWhole(fixture, instance, which.id, 100_000), bytes, 'a resumed snapshot has all its bytes');
}

async function neverFinishesCorrupt(fixture: StorageFixture): Promise<void> {
  const bytes = bytesOf(150_000);
  const which = sampleMeta(10, bytes.length);
  let instance = await fixture.start();
  for (let round = 0; round < 4; round++) {
    const target = await writer(fixture, instance, which, round > 0);
    expectThat(
      target.offset <= bytes.length,
      `the offset of a resumed snapshot writer is within the snapshot (${target.offset})`,
    );
    await write(fixture, target, bytes.subarray(target.offset, Math.min(bytes.length, target.offset + 40_000)));
    instance = await fixture.restart();
  }
  const resumed = await writer(fixture, instance, which, true);
  await write(fixture, resumed, bytes.subarray(resumed.offset));
  const result = await finish(fixture, resumed, crc32(bytes, 0));
  // Bytes that were never synced may be wrong: then `finish` fails, and the snapshot must be fetched again.
  if (isFailure(result)) {
    expectEqual(await ids(fixture, instance), [], 'a snapshot that failed its checksum is not listed');
    await keep(fixture, instance, 10, bytes);
  }
  expectEqual(await readWhole(fixture, instance, which.id, 100_000), bytes, 'a resumed snapshot has all its bytes');
}

async function startsAgain(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  const first = await writer(fixture, instance, sampleMeta(10));
  await write(fixture, first, bytesOf(1_000, 9));
  first.abort();
  first.abort();
  await keep(fixture, instance, 10, bytesOf(300));
  expectEqual(
    await readWhole(fixture, instance, 'snap-10', 1_000),
    bytesOf(300),
    'a snapshot that is written again from the start has no bytes of the earlier attempt',
  );
}

async function refusesChecksum(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  const target = await writer(fixture, instance, sampleMeta(10));
  await write(fixture, target, bytesOf(100));
  refused(await finish(fixture, target, 1), 'a snapshot that does not match its checksum');
  expectEqual(await ids(fixture, instance), [], 'a snapshot with a wrong checksum is not listed');
  const again = await writer(fixture, instance, sampleMeta(10), true);
  expectEqual(again.offset, 0, 'a snapshot with a wrong checksum is discarded, so that the next attempt starts at offset 0');
}

async function failsOnUnknownSnapshot(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  await keep(fixture, instance, 10, bytesOf(100));
  refused(await read(fixture, instance, { id: 'snap-11', offset: 0, maxBytes: 10 }), 'reading an unknown snapshot');
  expectEqual(
    succeeded(await read(fixture, instance, { id: 'snap-10', offset: 100, maxBytes: 10 }), 'read').length,
    0,
    'a read at the end of a snapshot returns no bytes',
  );
  expectEqual(
    succeeded(await read(fixture, instance, { id: 'snap-10', offset: 500, maxBytes: 10 }), 'read').length,
    0,
    'a read beyond the end of a snapshot returns no bytes',
  );
  expectEqual(await ids(fixture, instance), ['snap-10'], 'reading an unknown snapshot does not affect the others');
}
