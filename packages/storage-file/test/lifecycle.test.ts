import { describe, expect, it, vi } from 'vitest';
import { failure, isFailure } from '@quorate/interface';
import type { Failure, Identity, Recovered, Storage } from '@quorate/interface';
import { parseChecked } from '../src/format/checked-json.ts';
import { fileStorage } from '../src/index.ts';
import { readFile } from '../src/io/whole-file.ts';
import { sampleEntries as entries, sampleIdentity as expected } from '@quorate/conformance/internal';
import { SimDisk, seeded } from './fixtures/sim-disk.ts';
import { openNow, simJournal } from './fixtures/subject.ts';

function deferredDisk(): SimDisk {
  return new SimDisk({ random: seeded(1), deferred: true });
}

function storageOn(disk: SimDisk): Storage {
  const at = (_deadlineMs: number, run: () => void): { cancel(): void } => {
    disk.later(run);
    return { cancel: () => undefined };
  };
  const host = { monotonicMs: (): number => 0, endOfTurn: (run: () => void): void => disk.later(run), at };
  return fileStorage({ directory: 'data', disk, host, segmentBytes: 65_536 });
}

/** A storage with an open journal. */
function openStorage(disk: SimDisk): Storage {
  const storage = storageOn(disk);
  let recovered: Recovered | Failure | undefined;
  storage.open(expected, () => {
    storage.journal.open((result) => {
      recovered = result;
    });
  });
  disk.run();
  expect(recovered).toBeDefined();
  return storage;
}

function runUntil(disk: SimDisk, done: () => boolean): void {
  while (!done()) if (!disk.run(1) && !done()) throw new Error('the disk has nothing more to do');
}

function isLocked(disk: SimDisk): boolean {
  let locked = false;
  const probe = storageOn(disk);
  probe.open(expected, (result: Identity | Failure) => {
    locked = isFailure(result) && result.code === 'E_DATA_LOCKED';
  });
  // The lock is acquired before any other call of this start completes.
  disk.run(2);
  return locked;
}

describe('closing a storage', () => {
  it('records a graceful shutdown without adding a name to the directory, which a script may be removing', () => {
    const disk = deferredDisk();
    for (const incarnation of [1, 2]) {
      const storage = openStorage(disk);
      const [open, rename] = [vi.spyOn(disk, 'open'), vi.spyOn(disk, 'rename')];
      const closed = vi.fn<(result: unknown) => void>();
      storage.close(closed);
      disk.run();
      expect(closed).toHaveBeenCalledExactlyOnceWith(undefined);
      expect(open.mock.calls.map(([, mode]) => mode)).toEqual(['write']);
      expect(rename).not.toHaveBeenCalled();
      vi.restoreAllMocks();
      const marker = vi.fn<(result: unknown) => void>();
      readFile(disk, 'data/journal/clean', (bytes) => marker(parseChecked(bytes as Uint8Array, disk.crc32)));
      disk.run();
      expect(marker).toHaveBeenCalledWith(expect.objectContaining({ incarnation }));
    }
  });

  it('reports a final sync that fails, and does not record a graceful shutdown', () => {
    const disk = deferredDisk();
    const journal = simJournal(disk);
    openNow(disk, journal);
    let failures = 0;
    journal.onFailure = () => failures++;
    journal.append({ entries: [entries(1, ['a'])], commit: 0 });
    disk.failSyncIn = 1;
    journal.flush();
    const closed: (Failure | undefined)[] = [];
    journal.close((failed) => closed.push(failed));
    disk.run();
    expect(failures).toBe(1);
    expect(closed).toMatchObject([{ code: 'E_DISK_IO', exit: 74 }]);
    // The shutdown marker would tell the next start that all batches are complete.
    expect(disk.paths()).not.toContain('data/journal/clean');
  });

  it.each([false, true])('waits for a read in flight (after a failure: %s)', (isFailed) => {
    const disk = deferredDisk();
    const journal = simJournal(disk);
    openNow(disk, journal);
    const texts = Array.from({ length: 100 }, (_, i) => `${i} ${'x'.repeat(1_000)}`);
    journal.append({ entries: [entries(1, texts)], commit: 0 });
    journal.flush();
    disk.run();
    if (isFailed) {
      disk.failSyncIn = 1;
      journal.append({ entries: [entries(101, ['a'])], commit: 0 });
      journal.flush();
      disk.run();
    }
    const results: unknown[] = [];
    journal.read({ from: 1, to: 100 }, 5_000, (result) => results.push(result));
    journal.close(() => undefined);
    disk.run();
    expect(results).toMatchObject([[{ first: 1 }]]);
  });

  it('waits for an open in flight, because a repair must not continue without the lock', () => {
    const disk = deferredDisk();
    const first = openStorage(disk);
    first.journal.append({ entries: [entries(1, ['a'])], commit: 0 });
    first.journal.flush();
    disk.run();
    disk.crash('kill');

    const second = storageOn(disk);
    second.open(expected, () => second.journal.open(() => undefined));
    runUntil(disk, () => disk.paths().includes('data/journal/rewrite.tmp'));
    let closed = false;
    second.close(() => {
      closed = true;
    });
    runUntil(disk, () => closed);
    expect(disk.paths()).not.toContain('data/journal/rewrite.tmp');
    expect(disk.run(1)).toBe(false);
  });

  it('waits until the lock is taken and the incarnation is incremented', () => {
    const disk = deferredDisk();
    const storage = storageOn(disk);
    storage.open(expected, () => undefined);
    disk.run(1);
    let closed = false;
    storage.close(() => {
      closed = true;
    });
    runUntil(disk, () => closed);
    disk.run();
    expect(isLocked(disk)).toBe(false);
  });

  it('waits for rememberPeer, which would otherwise overwrite the identity of the next start', () => {
    const disk = deferredDisk();
    const storage = openStorage(disk);
    const order: string[] = [];
    storage.rememberPeer(7, 'disk-7', () => order.push('remembered'));
    storage.rememberPeer(8, 'disk-8', () => order.push('remembered'));
    storage.close(() => order.push('closed'));
    disk.run();
    expect(order).toEqual(['remembered', 'remembered', 'closed']);
  });
});

describe('names', () => {
  it.each([
    ['data', '.'],
    ['/data/', '/'],
    ['var/lib/data', 'var/lib'],
  ])('the entry of the directory %s is synced in %s before open returns the identity', (directory, parent) => {
    const disk = deferredDisk();
    const synced: string[] = [];
    const sync = disk.syncDirectory.bind(disk);
    disk.syncDirectory = (path, done) => sync(path, () => done(void synced.push(path)));
    let before: readonly string[] | undefined;
    const host = { monotonicMs: (): number => 0, endOfTurn: (): void => undefined, at: () => ({ cancel: () => undefined }) };
    fileStorage({ directory, disk, host }).open(expected, () => {
      before = [...synced];
    });
    disk.run();
    expect(before).toContain(parent);
    expect(before).toContain(directory);
  });

  it.each([
    ['E_DISK_ACCESS', undefined],
    ['E_DISK_IO', 'E_DISK_IO'],
  ])('a parent whose sync fails with %s: %s', (code, expectedCode) => {
    const disk = deferredDisk();
    const sync = disk.syncDirectory.bind(disk);
    disk.syncDirectory = (path, done) => (path === '.' ? done(failure(code, 'no.', 74)) : sync(path, done));
    let result: Identity | Failure | undefined;
    storageOn(disk).open(expected, (opened) => {
      result = opened;
    });
    disk.run();
    expect(isFailure(result) ? result.code : undefined).toBe(expectedCode);
  });

  it('a segment name that an earlier process did not sync is synced before a batch in it is acknowledged', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const disk = new SimDisk({ random: seeded(seed), deferred: true });
      simJournal(disk).open(() => undefined);
      // At this moment the file is renamed, but the directory is not synced.
      runUntil(disk, () => disk.paths().some((path) => path.endsWith('.seg')));
      disk.crash('kill');
      const journal = simJournal(disk);
      openNow(disk, journal);
      const durable: number[] = [];
      journal.onDurable = (write) => durable.push(write);
      journal.append({ entries: [entries(1, ['a'])], commit: 0 });
      journal.flush();
      disk.run();
      expect(durable).toEqual([1]);
      disk.crash('power');
      expect(openNow(disk, simJournal(disk))).toMatchObject({ runs: [{ from: 1, to: 1 }] });
    }
  });
});

describe('a full disk', () => {
  it('is left without a partly written small file', () => {
    const disk = deferredDisk();
    const storage = openStorage(disk);
    const before = disk.paths();
    disk.capacity = 0;
    for (const path of before) disk.capacity += disk.content(path).length;
    disk.capacity += 20;
    const failures: unknown[] = [];
    storage.rememberPeer(7, 'disk-7', (failed) => failures.push(failed));
    disk.run();
    expect(failures).toMatchObject([{ code: 'E_DISK_FULL' }]);
    expect(disk.paths()).toEqual(before);
  });
});

describe('a segment that is no longer needed', () => {
  it('is not recycled during a read that began earlier', () => {
    const disk = deferredDisk();
    const journal = simJournal(disk);
    openNow(disk, journal);
    const append = (index: number, texts: readonly string[]): void => {
      journal.append({ entries: [entries(index, texts)], commit: index, compactBelow: index });
      journal.flush();
      disk.run();
    };
    // This batch is larger than a segment, so its segment is removed instead of recycled.
    append(
      1,
      Array.from({ length: 100 }, () => 'x'.repeat(1_000)),
    );
    const held: (() => void)[] = [];
    const read = disk.read.bind(disk);
    disk.read = (file, offset, bytes, done) => read(file, offset, bytes, (data) => held.push(() => done(data)));
    const answers: unknown[] = [];
    journal.read({ from: 1, to: 100 }, 5_000, (result) => answers.push(result));
    disk.run();
    for (let index = 101; index < 106; index++) append(index, ['y'.repeat(30_000)]);
    while (held.length > 0) {
      for (const done of held.splice(0)) done();
      disk.run();
    }
    expect(answers).toEqual(['compacted']);
    const before = disk.paths().length;
    append(106, ['z']);
    expect(disk.paths().length).toBeLessThan(before);
  });
});

describe('a power failure', () => {
  it('never reuses an incarnation number, which is durable before open returns it', () => {
    const disk = new SimDisk({ random: seeded(3), deferred: true });
    const seen: unknown[] = [];
    for (let start = 1; start <= 20; start++) {
      storageOn(disk).open(expected, (identity) => seen.push(isFailure(identity) ? identity.code : identity.incarnation));
      disk.run();
      disk.crash('power');
    }
    expect(seen).toEqual(Array.from({ length: 20 }, (_, start) => start + 1));
  });
});

describe('another size of segments', () => {
  it.each([
    ['smaller', 262_144, 65_536],
    ['larger', 65_536, 262_144],
  ])('%s than before works after repeated crashes', (_name, before, after) => {
    const disk = deferredDisk();
    let index = 1;
    for (const segmentBytes of [before, after, after, before]) {
      const journal = simJournal(disk, { segmentBytes });
      const recovered = openNow(disk, journal);
      expect(isFailure(recovered) ? recovered : recovered.runs.at(-1)?.to).toBe(index === 1 ? undefined : index - 1);
      journal.append({ entries: [entries(index++, ['a'])], commit: 0 });
      journal.flush();
      disk.run();
      disk.crash('kill');
    }
  });
});
