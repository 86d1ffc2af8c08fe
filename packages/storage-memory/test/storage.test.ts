import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { sampleEntries, sampleIdentity, sampleMeta, textsOf } from '@quorate/conformance/internal';
import { crc32 } from '@quorate/interface';
import type { Failure, Identity, Recovered, SnapshotMeta, SnapshotWriter, Storage } from '@quorate/interface';
import { memoryMedium, memorySharedStorage, memoryStorage } from '../src/index.ts';

// Tests of this storage's own features; conformance.test.ts covers its promises as a storage. All calls here complete at once.

function now<T>(call: (done: (result: T) => void) => void): T {
  let answer: { readonly value: T } | undefined;
  call((value) => {
    answer = { value };
  });
  if (answer === undefined) throw new Error('no answer');
  return answer.value;
}

const open = (storage: Storage): Identity | Failure => now((done) => storage.open(sampleIdentity, done));

it('implements the incarnation methods, which the suite treats as optional', () => {
  const storage = memoryStorage({ host: { endOfTurn: (): void => undefined } });
  open(storage);
  expect(storage.readLives).toBeDefined();
});

it('refuses to forget peers before it is open', () => {
  expect(() => memoryStorage().forgetPeers?.([2], () => undefined)).toThrow('the storage is not open');
});

it('copies the chunks of a snapshot, even from a Buffer, and refuses what is malformed', () => {
  const storage = memoryStorage();
  open(storage);
  const writerOf = (meta: SnapshotMeta) =>
    now<SnapshotWriter | Failure>((done) => storage.snapshots.writer(meta, false, done)) as SnapshotWriter;
  const [writer, chunk] = [writerOf(sampleMeta(1)), Buffer.of(1)];
  now((done) => writer.write(chunk, done));
  chunk.fill(2);
  expect(now((done) => writer.finish(crc32(Buffer.of(1), 0), done))).toEqual(sampleMeta(1, 1));
  expect(() => writerOf(sampleMeta(-1))).toThrow("a snapshot's index must be");
  expect(() => writerOf(sampleMeta(2)).write('abc' as never, () => undefined)).toThrow('must be a Uint8Array');
});

describe('a crash of the owner', () => {
  it('loses what was flushed but not yet durable, and nothing completes afterwards', () => {
    const medium = memoryMedium();
    const due: (() => void)[] = [];
    const host = { endOfTurn: (run: () => void): void => void due.push(run) };
    const first = memoryStorage({ medium, host, sync: 'turn' });
    open(first);
    const durable: number[] = [];
    first.journal.onDurable = (number) => durable.push(number);
    first.journal.append({ entries: [sampleEntries(1, ['a'])], commit: 0 });
    first.journal.flush();
    due.shift()?.();
    first.journal.append({ entries: [sampleEntries(2, ['b'])], commit: 0 });
    first.journal.flush();
    medium.crash();
    due.shift()?.();
    expect(durable).toEqual([1]);
    const second = memoryStorage({ medium, host });
    open(second);
    const recovered = now<Recovered | Failure>((done) => second.journal.open(done)) as Recovered;
    expect(textsOf(recovered.tail)).toEqual({ 1: 'a' });
  });

  it('leaves a dead owner whose late close does not unlock the medium for its new owner', () => {
    const medium = memoryMedium();
    const host = { endOfTurn: (): void => undefined };
    const first = memoryStorage({ medium, host });
    open(first);
    medium.crash();
    expect(open(memoryStorage({ medium, host }))).toMatchObject({ incarnation: 2 });
    first.close(() => undefined);
    expect(open(memoryStorage({ medium, host }))).toMatchObject({ code: 'E_DATA_LOCKED', exit: 78 });
  });
});

it('holds nothing of the entries that were compacted', async () => {
  const storage = memoryStorage({ host: { endOfTurn: (run) => run() } });
  open(storage);
  const known = Array.from({ length: 10 }, (_, i) => {
    const entry = sampleEntries(i + 1, ['x'.repeat(100_000)]);
    storage.journal.append({ entries: [entry], commit: 0 });
    return new WeakRef(entry);
  });
  storage.journal.append({ entries: [], commit: 10, compactBelow: 4 });
  storage.journal.flush();
  // A WeakRef keeps its target until the turn ends.
  await new Promise((resolve) => void setImmediate(resolve));
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  expect(known.map((entry) => entry.deref() !== undefined).indexOf(true)).toBe(3);
});

describe('the advice of a refusal', () => {
  const host = { endOfTurn: (run: () => void): void => run() };

  it.each(['close', 'crash'])('frees a medium in use: %s', (how) => {
    const medium = memoryMedium();
    const owner = memoryStorage({ medium, host });
    open(owner);
    expect((open(memoryStorage({ medium, host })) as Failure).text).toContain('Close that storage first, or call medium.crash()');
    if (how === 'close') owner.close(() => undefined);
    else medium.crash();
    expect(open(memoryStorage({ medium, host }))).toMatchObject({ incarnation: 2 });
  });

  it.each([{ protocol: 'other' }, { formatVersion: 99 }, { clusterId: 'other' }, { member: 99 }])(
    'advises another medium instead of that of %o',
    (other) => {
      const medium = memoryMedium();
      now((done) => memoryStorage({ medium, host }).open({ ...sampleIdentity, ...other }, done));
      medium.crash();
      expect((open(memoryStorage({ medium, host })) as Failure).text).toContain('Create a new one with memoryMedium()');
      expect(open(memoryStorage({ medium: memoryMedium(), host }))).toMatchObject({ incarnation: 1 });
    },
  );

  it('advises another medium instead of that of another service, which stays usable', () => {
    const medium = memoryMedium();
    const openAs = (name: string, on = medium): Identity | Failure =>
      now((done) => memoryStorage({ medium: on, host }).open({ ...sampleIdentity, machine: { service: '', name } }, done));
    openAs('kv');
    medium.crash();
    const { code, text } = openAs('lock') as Failure;
    expect(`${code}: ${text}`).toMatch(
      /^E_SERVICE: .*machine kv, expected .*machine lock\)\. Create a new one with memoryMedium\(\)/u,
    );
    expect(openAs('lock', memoryMedium())).toMatchObject({ incarnation: 1 });
    expect(openAs('kv')).toMatchObject({ incarnation: 2 });
  });

  it('advises reading a snapshot that exists instead of a missing one', () => {
    const storage = memoryStorage({ host });
    open(storage);
    const { snapshots } = storage;
    const bytes = Uint8Array.of(1, 2, 3);
    const writer = now<SnapshotWriter | Failure>((done) => snapshots.writer(sampleMeta(5), false, done)) as SnapshotWriter;
    now((done) => writer.write(bytes, done));
    now((done) => writer.finish(crc32(bytes, 0), done));
    const read = (id: string): unknown => now((done) => snapshots.read(id, 0, 10, done));
    const { code, text } = read('gone') as Failure;
    expect(`${code}: ${text}`).toMatch(/^E_SNAP_MISSING: .*Use an id that list\(\) returns/u);
    const listed = now<readonly SnapshotMeta[] | Failure>((done) => snapshots.list(done)) as SnapshotMeta[];
    expect(listed.map(({ id }) => read(id))).toEqual([bytes]);
  });
});

describe('a medium of the other kind', () => {
  it.each([
    ['a plain member', memoryStorage, memorySharedStorage],
    ['a node', memorySharedStorage, memoryStorage],
  ])('is refused if it holds the data of %s', (kind, owner, other) => {
    const options = { medium: memoryMedium(), host: { endOfTurn: () => undefined } };
    open(owner(options));
    options.medium.crash();
    expect(open(other(options))).toMatchObject({ code: 'E_DATA_KIND', text: expect.stringContaining(kind) as unknown });
    expect(open(owner(options))).toMatchObject({ incarnation: 2 });
  });
});

it('needs a host only for syncs at the end of the turn', () => {
  expect(() => memorySharedStorage()).not.toThrow();
  expect(() => memoryStorage({ sync: 'turn' })).toThrow('E_USAGE: invalid memoryStorage options: sync "turn" needs host');
});
