import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { sampleEntries as entries, sampleIdentity, sampleMeta } from '@quorate/conformance/internal';
import { crc32, isFailure } from '@quorate/interface';
import type { Failure, Identity, Recovered, SharedStorage, SnapshotStore, SnapshotWriter, Storage } from '@quorate/interface';
import { encodeChecked, parseChecked } from '../../src/format/checked-json.ts';
import { fileSharedStorage, fileStorage, nodeDisk } from '../../src/index.ts';
import { nodeHost } from '../fixtures/node-host.ts';
import { SimDisk, seeded } from '../fixtures/sim-disk.ts';
import { addReplica, now, openNode, simNode } from '../fixtures/sim-node.ts';
import { directory, openNow, simHost, simJournal } from '../fixtures/subject.ts';

function started(): { disk: SimDisk; storage: SharedStorage } {
  const disk = new SimDisk({ random: seeded(1), deferred: true });
  const storage = simNode(disk, [], 65_536);
  openNode(disk, storage);
  return { disk, storage };
}

function image(disk: SimDisk): unknown {
  return disk.paths().map((name) => [name, crc32(disk.content(name), 0)]);
}

function writeSnapshot(snapshots: SnapshotStore, done: (result: unknown) => void): void {
  const bytes = new Uint8Array(100);
  snapshots.writer(sampleMeta(5), false, (opened) => {
    const writer = opened as SnapshotWriter;
    writer.write(bytes, () => writer.finish(crc32(bytes, 0), done));
  });
}

it("a replica's first snapshot survives a power failure", () => {
  const { disk, storage } = started();
  addReplica(disk, storage, 7);
  now(disk, (done) => writeSnapshot(storage.storageOf(7).snapshots, done));
  disk.crash('power');
  const restarted = simNode(disk, [], 65_536);
  openNode(disk, restarted);
  expect(now(disk, (done) => restarted.storageOf(7).snapshots.list(done))).toMatchObject([{ index: 5 }]);
});

describe('a data directory of the other kind', () => {
  const plain = (disk: SimDisk): Storage => fileStorage({ directory: 'data', disk, host: simHost(disk), segmentBytes: 4_096 });

  it.each([
    ['a plain member', plain, simNode],
    ['a node', simNode, plain],
  ])('is refused unchanged if it belongs to %s', (kind, owner, other) => {
    const disk = new SimDisk({ random: seeded(1) });
    const first = owner(disk);
    now(disk, (done) => first.open(sampleIdentity, done));
    openNow(disk, first.journal);
    disk.crash('kill');
    const before = image(disk);
    const refusal = { code: 'E_DATA_KIND', exit: 78, text: expect.stringContaining(`data belongs to ${kind}`) as unknown };
    expect(now(disk, (done) => other(disk).readMember?.(done))).toMatchObject(refusal);
    expect(now(disk, (done) => other(disk).open(sampleIdentity, done))).toMatchObject(refusal);
    expect(image(disk)).toEqual(before);
  });

  it("has versions that a plain member's programs refuse", () => {
    const { disk } = started();
    disk.crash('kill');
    expect(parseChecked(disk.content('data/identity'), crc32)).toMatchObject({ format: 2 });
    expect(openNow(disk, simJournal(disk))).toMatchObject({ code: 'E_VERSION' });
  });
});

describe('a newer format', () => {
  it('of the directory is refused', () => {
    const { disk } = started();
    disk.crash('kill');
    disk.replace('data/identity', encodeChecked({ ...parseChecked(disk.content('data/identity'), crc32), format: 3 }, crc32));
    expect(openNode(disk, simNode(disk))).toMatchObject({ code: 'E_VERSION', exit: 78 });
  });

  it.each([
    ['segment', 0],
    ['batch', 64],
  ])('of a %s is refused', (_name, at) => {
    const { disk, storage } = started();
    addReplica(disk, storage, 1);
    disk.crash('kill');
    const header = disk.content(`${directory}/0000000000000001.seg`).subarray(at, at + 64);
    header[4] = 4;
    new DataView(header.buffer, header.byteOffset).setUint32(60, crc32(header.subarray(0, 60), 0), true);
    expect(openNode(disk, simNode(disk))).toMatchObject({
      code: 'E_VERSION',
      text: expect.stringContaining('format 3') as unknown,
    });
  });
});

describe('the shared journal', () => {
  it('writes the batches of a hundred replicas with one sync', () => {
    const { disk, storage } = started();
    const journals = Array.from({ length: 100 }, (_, i) => addReplica(disk, storage, i + 1));
    const before = Number(storage.journal.stats()['syncs']);
    let durable = 0;
    for (const journal of journals) {
      // What the replicas append on hearing of one sync shares the next.
      journal.onDurable = (write) => {
        durable++;
        if (write === 1) journal.append({ entries: [], commit: 1 });
        journal.flush();
      };
      journal.append({ entries: [entries(1, ['a'])], commit: 0 });
    }
    storage.flush();
    disk.run();
    expect([durable, storage.journal.stats()['syncs']]).toEqual([200, before + 2]);
  });

  it('reports a failed sync once to every open journal, and to every call that waits or follows', () => {
    const { disk, storage } = started();
    const [writing, idle] = [addReplica(disk, storage, 1), addReplica(disk, storage, 2)];
    now(disk, (done) => addReplica(disk, storage, 3).close(done));
    const heard: unknown[] = [];
    const hear = (result: unknown): void => void heard.push(isFailure(result) ? result.code : result);
    for (const journal of [storage.journal, writing, idle]) Object.assign(journal, { onFailure: hear, onDurable: hear });
    disk.failSyncIn = 1;
    writing.append({ entries: [entries(1, ['a'])], commit: 0 });
    writing.close(hear);
    storage.createReplica({ member: 4, description: Uint8Array.of() }, 4, hear);
    disk.run();
    storage.dropReplica(3, 5, hear);
    storage.storageOf(3).journal.open(hear);
    storage.close(hear);
    disk.run();
    expect(heard).toEqual(Array.from({ length: 8 }, () => 'E_DISK_IO'));
    expect(disk.openFiles).toBe(0);
  });

  it("gives a replica its tail without the other replicas' bytes around it", () => {
    const { disk, storage } = started();
    const [small, large] = [addReplica(disk, storage, 1), addReplica(disk, storage, 2)];
    for (const index of [1, 2]) {
      small.append({ entries: [entries(index, ['tiny'])], commit: 0 });
      large.append({ entries: [entries(index, ['x'.repeat(20_000)])], commit: 0 });
      storage.flush();
      disk.run();
    }
    small.close(() => undefined);
    const { tail } = openNow(disk, storage.storageOf(1).journal) as Recovered;
    expect(tail.map(({ body }) => body[0]?.buffer.byteLength)).toEqual([4, 4]);
  });
});

describe("a replica's snapshots", () => {
  it.each([
    ['to its end', 1_000],
    ['in part', 10],
  ])('hold no file open after one was read %s', (_name, maxBytes) => {
    const { disk, storage } = started();
    addReplica(disk, storage, 1);
    const { snapshots } = storage.storageOf(1);
    const before = disk.openFiles;
    now(disk, (done) => writeSnapshot(snapshots, done));
    expect(now(disk, (done) => snapshots.read('snap-5', 0, maxBytes, done))).toHaveLength(Math.min(100, maxBytes));
    expect(disk.openFiles).toBe(before);
  });

  it('are removed at the next start if a crash follows the drop', () => {
    const { disk, storage } = started();
    for (const member of [1, 2]) {
      addReplica(disk, storage, member).close(() => undefined);
      now(disk, (done) => writeSnapshot(storage.storageOf(member).snapshots, done));
    }
    now<void>(disk, (done) => storage.dropReplica(1, 3, () => done(disk.crash('kill'))));
    const files = (): string[] => disk.paths().filter((name) => name.endsWith('.snapshot'));
    expect(files()).toHaveLength(2);
    openNode(disk, simNode(disk));
    expect(files()).toEqual(['data/replicas/2/snap-5.snapshot']);
  });

  it('get a folder with the first snapshot, which goes with the replica', async () => {
    const root = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-shared-'));
    onTestFinished(() => fs.rmSync(root, { recursive: true, force: true }));
    const storage = fileSharedStorage({ directory: root, disk: nodeDisk(), host: nodeHost, segmentBytes: 4_096 });
    const folders = (): string[] => fs.readdirSync(path.join(root, 'replicas'));
    await new Promise<Identity | Failure>((resolve) => storage.open(sampleIdentity, resolve));
    await new Promise((resolve) => storage.journal.open(resolve));
    await new Promise((resolve) => storage.createReplica({ member: 8, description: Uint8Array.of() }, 1, resolve));
    const { snapshots } = storage.storageOf(8);
    expect([await new Promise((resolve) => snapshots.list(resolve)), folders()]).toEqual([[], []]);
    await new Promise((resolve) => writeSnapshot(snapshots, resolve));
    expect(folders()).toEqual(['8']);
    await new Promise((resolve) => storage.dropReplica(8, 2, resolve));
    await expect.poll(folders, { interval: 1 }).toEqual([]);
    await new Promise((resolve) => storage.close(resolve));
  });
});
