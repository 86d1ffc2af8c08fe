import { sampleIdentity, sampleMeta } from '@quorate/conformance/internal';
import type { Failure, SnapshotWriter } from '@quorate/interface';
import { expect, test } from 'vitest';
import { seeded, SimDisk } from '../fixtures/sim-disk.ts';
import { now, openNode, simNode } from '../fixtures/sim-node.ts';

const usage = { code: 'E_USAGE' };

test.each(Object.keys(sampleIdentity))('an identity without %s is refused, and the directory stays new', (field) => {
  const disk = new SimDisk({ random: seeded(1) });
  expect(now(disk, (done) => simNode(disk).open({ ...sampleIdentity, [field]: undefined }, done))).toMatchObject(usage);
  expect(openNode(disk, simNode(disk))).toMatchObject({ commit: 0 });
});

test('records and snapshots that could not be read back are refused', () => {
  const disk = new SimDisk({ random: seeded(1) });
  const storage = simNode(disk);
  openNode(disk, storage);
  expect(now(disk, (done) => storage.rememberPeer(Number.NaN, 'disk', done))).toMatchObject(usage);
  expect(now(disk, (done) => storage.writeLives?.([{ member: 1, since: -1, lives: [] }], done))).toMatchObject(usage);
  expect(now(disk, (done) => storage.rememberGenesis?.({ id: 0, voters: [0], learners: [], members: [] }, done))).toMatchObject(
    usage,
  );
  const writerAt = (index: number) =>
    now<SnapshotWriter | Failure>(disk, (done) => storage.snapshots.writer(sampleMeta(index), false, done)) as SnapshotWriter;
  expect(() => writerAt(-1)).toThrow("a snapshot's index must be");
  expect(() => writerAt(1).write('abc' as never, () => undefined)).toThrow('must be a Uint8Array');
  now(disk, (done) => storage.close(done));
  expect(openNode(disk, simNode(disk))).toMatchObject({ commit: 0 });
});
