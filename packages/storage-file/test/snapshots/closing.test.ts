import { sampleMeta } from '@quorate/conformance/internal';
import { isFailure } from '@quorate/interface';
import type { Failure, SharedStorage, SnapshotWriter } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { SimDisk, seeded } from '../fixtures/sim-disk.ts';
import { addReplica, now, openNode, simNode } from '../fixtures/sim-node.ts';

// Windows cannot delete a folder in which a file is open.
describe.each([
  ['a member', (_disk: SimDisk, storage: SharedStorage) => storage.snapshots],
  [
    'the replica of a group',
    (disk: SimDisk, storage: SharedStorage) => {
      addReplica(disk, storage, 7);
      return storage.storageOf(7).snapshots;
    },
  ],
])('a closed storage keeps no snapshot of %s open', (_, storeOf) => {
  function opened() {
    const disk = new SimDisk({ random: seeded(1), deferred: true });
    const storage = simNode(disk, [], 65_536);
    openNode(disk, storage);
    return { disk, snapshots: storeOf(disk, storage), close: () => now(disk, (done) => storage.close(done)) };
  }

  test.each([0, 1, 2, 3, 4, 100])('if it closes %i steps after a writer was requested', (steps) => {
    const { disk, snapshots, close } = opened();
    const results: (SnapshotWriter | Failure)[] = [];
    snapshots.writer(sampleMeta(5), false, (result) => results.push(result));
    disk.run(steps);
    close();
    expect(disk.openFiles).toBe(0);
    const [writer = expect.unreachable()] = results;
    const stopped = { code: 'E_STOPPED' };
    expect(isFailure(writer) ? writer : now(disk, (done) => writer.write(new Uint8Array(1), done))).toMatchObject(stopped);
    expect(isFailure(writer) ? writer : now(disk, (done) => writer.finish(0, done))).toMatchObject(stopped);
  });

  test('if it closes during a read', () => {
    const { disk, snapshots, close } = opened();
    const writer = now<SnapshotWriter | Failure>(disk, (done) => snapshots.writer(sampleMeta(5), false, done)) as SnapshotWriter;
    now(disk, (done) => writer.finish(0, done));
    snapshots.read(sampleMeta(5).id, 0, 1, () => undefined);
    close();
    expect(disk.openFiles).toBe(0);
  });
});
