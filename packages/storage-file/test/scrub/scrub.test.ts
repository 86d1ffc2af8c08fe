import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { sampleEntries as entries, sampleIdentity, sampleMeta, textsOf } from '@quorate/conformance/internal';
import { crc32, failure, isFailure } from '@quorate/interface';
import type { Failure, Journal, JournalBatch, ScrubEvent, SnapshotMeta, SnapshotWriter, Storage } from '@quorate/interface';
import { headerBytes, readHeader, writeHeader, writeMark } from '../../src/format/batch-format.ts';
import { fileSharedStorage, fileStorage, nodeDisk } from '../../src/index.ts';
import { SimDisk, seeded } from '../fixtures/sim-disk.ts';
import { addReplica, now, openNode, simNode } from '../fixtures/sim-node.ts';
import { directory, openNow } from '../fixtures/subject.ts';

const segment = `${directory}/0000000000000001.seg`;

/** A disk with a host whose timers fire only in `advance`. */
class Machine {
  readonly disk = new SimDisk({ random: seeded(1), deferred: true });
  readonly events: ScrubEvent[] = [];
  readonly timers = new Set<{ readonly atMs: number; readonly run: () => void }>();
  nowMs = 0;
  /** The number of completions that the disk may still deliver. */
  steps = Number.POSITIVE_INFINITY;
  readonly options = {
    directory: 'data',
    disk: this.disk,
    segmentBytes: 4096,
    reserve: false,
    host: {
      monotonicMs: () => this.nowMs,
      endOfTurn: (run: () => void) => this.disk.later(run),
      at: (atMs: number, run: () => void) => {
        const timer = { atMs, run };
        this.timers.add(timer);
        return { cancel: () => void this.timers.delete(timer) };
      },
    },
  };

  advance(ms: number): void {
    const endMs = this.nowMs + ms;
    for (;;) {
      while (this.steps-- > 0 && this.disk.run(1));
      const [timer] = [...this.timers].toSorted((a, b) => a.atMs - b.atMs);
      if (this.steps <= 0 || timer === undefined || timer.atMs > endMs) return;
      this.timers.delete(timer);
      this.nowMs = timer.atMs;
      timer.run();
    }
  }

  write(journal: Journal, batch: Partial<JournalBatch>): void {
    journal.append({ entries: [], commit: 0, ...batch });
    journal.flush();
    this.advance(100);
  }

  scrub(storage: Storage): () => void {
    return storage.scrub?.(1000, (event) => void this.events.push(event)) ?? expect.unreachable();
  }

  flip(file: string, where: number | string): void {
    const bytes = this.disk.content(file);
    const at = typeof where === 'number' ? where : Buffer.from(bytes).indexOf(where);
    if (bytes[at] === undefined) throw new Error(`${file} has no ${where}`);
    this.disk.flip(file, at);
  }

  findings(): string[] {
    return this.events.flatMap(({ type }) => (type === 'passed' ? [] : [type]));
  }
}

/** A node whose replica 1 has compacted `dead`, and whose replica 3 was dropped. */
function node() {
  const machine = new Machine();
  const { disk } = machine;
  const storage = fileSharedStorage(machine.options);
  now(disk, (done) => storage.open(sampleIdentity, done));
  storage.journal.open(() => undefined);
  machine.advance(100);
  const [one, two, three] = [1, 2, 3].map((member) => addReplica(disk, storage, member)) as [Journal, Journal, Journal];
  storage.journal.append({ entries: [entries(1, ['directory'])], commit: 1 });
  one.append({ entries: [entries(1, ['dead', 'first'])], commit: 0 });
  two.append({ entries: [entries(1, ['second'])], commit: 0, hardState: Uint8Array.of(7, 7, 7, 7) });
  machine.write(three, { entries: [entries(1, ['dropped'])] });
  machine.write(one, { commit: 1, compactBelow: 2 });
  three.close(() => undefined);
  now(disk, (done) => storage.dropReplica(3, 4, done));
  return { machine, storage, one, two };
}

/** Returns the uncommitted entries of each replica after a power failure, or the code of a failure. */
function restarted(disk: SimDisk): unknown {
  disk.crash('power');
  const storage = simNode(disk);
  const opened = openNode(disk, storage);
  if (isFailure(opened)) return opened.code;
  return storage
    .replicas()
    .map(({ member }) => {
      const found = openNow(disk, storage.storageOf(member).journal);
      return isFailure(found) ? found.code : Object.values(textsOf(found.tail)).join();
    })
    .toSorted();
}

/** Rewrites the batches of a segment as programs without the checksum of the structure wrote them. */
function removeStructureChecksums(bytes: Uint8Array): void {
  for (let at = headerBytes, chain = 0; ;) {
    const header = readHeader(bytes, at, crc32, 3);
    if (typeof header === 'string') return;
    chain = writeHeader(bytes.subarray(at), { ...header, version: 3, chain, structureCrc: 0 }, crc32);
    at += headerBytes + header.bodyBytes;
    writeMark(bytes.subarray(at), { ...header, lastIndex: 0, hash: chain }, crc32);
    at += 32;
  }
}

describe('a flipped bit at the start of a node', () => {
  it.each([
    ['a compacted entry', 'dead', ['first', 'second']],
    ['an entry of a dropped replica', 'dropped', ['first', 'second']],
    ['a live entry', 'second', ['E_JOURNAL_CORRUPT', 'first']],
    ['a committed entry of the directory', 'directory', 'E_JOURNAL_CORRUPT'],
    ['a hard state', '\u0007\u0007\u0007\u0007', 'E_JOURNAL_CORRUPT'],
  ])('in %s', (_name, text, expected) => {
    const { machine } = node();
    machine.flip(segment, text);
    expect(restarted(machine.disk)).toEqual(expected);
  });

  it('in the last batch is refused', () => {
    const { machine, two } = node();
    machine.write(two, { entries: [entries(2, ['last'])] });
    machine.flip(segment, 'last');
    expect(restarted(machine.disk)).toBe('E_JOURNAL_CORRUPT');
  });

  it('is refused in a journal without the second checksum, which opens if it is intact', () => {
    const { machine } = node();
    const bytes = machine.disk.content(segment).slice();
    removeStructureChecksums(bytes);
    machine.disk.replace(segment, bytes);
    expect(restarted(machine.disk.copy())).toEqual(['first', 'second']);
    machine.flip(segment, 'dropped');
    expect(restarted(machine.disk)).toBe('E_JOURNAL_CORRUPT');
  });

  it('is counted and removed without waiting for a pass', () => {
    const { machine } = node();
    machine.flip(segment, 'dropped');
    machine.disk.crash('kill');
    machine.timers.clear();
    const storage = fileSharedStorage(machine.options);
    openNode(machine.disk, storage);
    machine.scrub(storage);
    machine.advance(900);
    expect(machine.findings()).toEqual(['found', 'repaired']);
    expect(restarted(machine.disk)).toEqual(['first', 'second']);
  });
});

it('the second checksum changes nothing that older programs check', () => {
  const bytes = node().machine.disk.content(segment);
  const view = new DataView(bytes.buffer, bytes.byteOffset + headerBytes);
  const body = bytes.subarray(128, 128 + view.getUint32(32, true));
  expect([view.getUint8(4), view.getUint32(44, true), view.getUint32(60, true)]).toEqual([
    3,
    crc32(body, 0),
    crc32(bytes.subarray(64, 124), 0),
  ]);
  expect(view.getUint32(52, true)).not.toBe(0);
});

describe('the scrub of a node', () => {
  it('writes nothing while the data is intact, and leaves no timer or file behind', () => {
    const { machine, storage } = node();
    const [syncs, files] = [machine.disk.syncs, machine.disk.openFiles];
    const stop = machine.scrub(storage);
    machine.advance(2012);
    stop();
    machine.disk.run();
    expect(machine.events).toEqual([{ type: 'passed', bytes: expect.any(Number) as unknown }]);
    expect([machine.disk.syncs, machine.disk.openFiles, machine.timers.size]).toEqual([syncs, files, 0]);
  });

  it.each([
    ['the header of a segment', segment, 17],
    ['the header of a batch', segment, 80],
    ['an end mark', segment, 'QRJM'],
    ['a hard state', segment, '\u0007\u0007\u0007\u0007'],
    ['a dead entry', segment, 'dead'],
    ['the identity', 'data/identity', 20],
  ])('repairs %s without the help of a replica', (_name, file, where) => {
    const { machine, storage, one, two } = node();
    one.onDamage = two.onDamage = () => expect.unreachable('a replica was woken');
    machine.flip(file, where);
    machine.scrub(storage);
    machine.advance(5000);
    expect(machine.findings()).toEqual(['found', 'repaired']);
    expect(restarted(machine.disk)).toEqual(['first', 'second']);
  });

  it('asks only the replica whose entry is damaged, until that has compacted it', () => {
    const { machine, storage, one, two } = node();
    const asked: Failure[] = [];
    one.onDamage = () => expect.unreachable('an intact replica was woken');
    two.onDamage = (damage) => void asked.push(damage);
    machine.flip(segment, 'second');
    machine.scrub(storage);
    machine.advance(3000);
    expect([machine.findings(), asked[1]?.code]).toEqual([['found'], 'E_JOURNAL_CORRUPT']);
    machine.write(two, { commit: 1, compactBelow: 2 });
    machine.advance(5000);
    expect(machine.findings()).toEqual(['found', 'repaired']);
    expect(restarted(machine.disk)).toEqual(['', 'first']);
  });

  it('loses nothing in a power failure between any two steps of a repair', () => {
    for (let steps = 1, isRepaired = false; !isRepaired; steps++) {
      const { machine, storage } = node();
      machine.flip(segment, 'dead');
      machine.scrub(storage);
      machine.steps = steps;
      machine.advance(3000);
      isRepaired = machine.findings().includes('repaired');
      expect(restarted(machine.disk), `after ${steps} steps`).toEqual(['first', 'second']);
      expect(steps).toBeLessThan(200);
    }
  });

  it.each([
    ['damage that one read shows', 1, () => new Uint8Array(8), []],
    ['a lack of resources', Infinity, () => failure('E_DISK_FILES', 'too many files.', 74), ['skipped', 'skipped']],
  ])('does not take %s for damage', (_name, times, result, findings) => {
    const { machine, storage } = node();
    const read = machine.disk.read.bind(machine.disk);
    let left = times;
    machine.disk.read = (file, offset, bytes, done) => (left-- > 0 ? done(result()) : read(file, offset, bytes, done));
    machine.scrub(storage);
    machine.advance(1500);
    expect(machine.findings()).toEqual(findings);
  });
});

describe('the scrub of a member', () => {
  function member() {
    const machine = new Machine();
    const storage = fileStorage(machine.options);
    now(machine.disk, (done) => storage.open(sampleIdentity, done));
    openNow(machine.disk, storage.journal);
    const asked: string[] = [];
    storage.journal.onDamage = ({ code }) => void asked.push(code);
    const snapshot = (index: number, size: number): void => {
      const bytes = new Uint8Array(size);
      const writer = now<SnapshotWriter | Failure>(machine.disk, (done) =>
        storage.snapshots.writer(sampleMeta(index), false, done),
      );
      if (isFailure(writer)) throw new Error(writer.text);
      now(machine.disk, (done) => writer.write(bytes, done));
      const snapshotMark = now<SnapshotMeta | Failure>(machine.disk, (done) => writer.finish(crc32(bytes, 0), done));
      if (isFailure(snapshotMark)) throw new Error(snapshotMark.text);
      machine.write(storage.journal, { snapshotMark, commit: index, compactBelow: index + 1 });
    };
    machine.write(storage.journal, { entries: [entries(1, ['one'])], hardState: Uint8Array.of(7) });
    return { machine, storage, asked, snapshot };
  }

  it('keeps a damaged segment until a snapshot covers it, and then removes it although nothing more is written', () => {
    const { machine, storage, asked, snapshot } = member();
    machine.flip(segment, 'one');
    machine.scrub(storage);
    machine.advance(1500);
    expect([asked[0], machine.disk.paths().includes(segment)]).toEqual(['E_JOURNAL_CORRUPT', true]);
    snapshot(1, 10);
    machine.advance(2000);
    expect([machine.findings(), machine.disk.paths().includes(segment)]).toEqual([['found', 'repaired'], false]);
    machine.disk.crash('power');
    const again = fileStorage(machine.options);
    now(machine.disk, (done) => again.open(sampleIdentity, done));
    expect(openNow(machine.disk, again.journal)).toMatchObject({ hardState: Uint8Array.of(7), snapshot: { index: 1 } });
  });

  it('reads a snapshot to its end at the limited rate', () => {
    const { machine, storage, asked, snapshot } = member();
    snapshot(1, 600_000);
    machine.flip('data/snapshots/snap-1.snapshot', 599_999);
    machine.scrub(storage);
    machine.advance(1000 + (2 * 524_288) / 4096);
    expect(asked).toEqual([]);
    machine.advance(200);
    expect(asked[0]).toBe('E_SNAP_DAMAGED');
  });
});

it('a real disk reads any part of a file past the page cache', async () => {
  const root = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-scrub-'));
  onTestFinished(() => fs.rmSync(root, { recursive: true, force: true }));
  const content = Uint8Array.from({ length: 10_000 }, (_, i) => i % 251);
  fs.writeFileSync(path.join(root, 'file'), content);
  const disk = nodeDisk();
  const file = await new Promise<number | Failure>((resolve) => disk.open(path.join(root, 'file'), 'read', resolve));
  if (isFailure(file)) throw new Error(file.text);
  onTestFinished(() => disk.close(file));
  for (const offset of [0, 4095, 9990, 10_010]) {
    const data = await new Promise((resolve) => disk.readUncached?.(file, offset, 100, resolve));
    expect(data).toEqual(content.slice(offset, offset + 100));
  }
});
