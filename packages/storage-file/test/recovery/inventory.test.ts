import { expect, test } from 'vitest';
import { sampleIdentity } from '@quorate/conformance/internal';
import { noops } from '@quorate/interface';
import { fileSharedStorage, fileStorage } from '../../src/index.ts';
import { SimDisk, seeded } from '../fixtures/sim-disk.ts';

const host = { monotonicMs: () => 0, endOfTurn: () => undefined, at: (_, run) => (run(), { cancel() {} }) };
const succeeded = (failed?: unknown): void => expect(failed).toBeUndefined();

/** Opens a storage as a start does. All calls on this disk complete at once. */
function start(disk: SimDisk, create = fileStorage) {
  const storage = create({ directory: 'data', disk, host, segmentBytes: 8192, reserve: false });
  let [identity, code] = [undefined, undefined];
  storage.open({ ...sampleIdentity, isReadOnly: true }, (found) => (identity = found));
  storage.journal.open((found) => (code = found.code));
  if (code === undefined) storage.allowWrites(succeeded);
  const write = (more = {}): void => {
    storage.journal.append({ entries: [], commit: 0, hardState: new Uint8Array(300), ...more });
    storage.journal.flush();
  };
  return { storage, identity, code, write };
}

test('a journal whose newest segments are gone is refused after a crash', () => {
  const disk = new SimDisk({ random: seeded(1) });
  const { storage, write } = start(disk);
  write({ entries: [noops(1, 1, { round: 1, owner: 1 })] });
  while (storage.journal.stats()['segments'] === 1) write();
  disk.crash('kill');
  for (const path of disk.paths()) if (/[2-9]\.seg$/u.test(path)) disk.remove(path, succeeded);
  expect(start(disk).code).toBe('E_DATA_OLD');
});

test('a forgotten peer leaves the identity and the later segments', () => {
  const disk = new SimDisk({ random: seeded(1) });
  const { storage, write } = start(disk);
  const features = [7, 8].map((member) => ({ member, incarnation: 1, features: 1 }));
  for (const peer of [7, 8]) storage.rememberPeer(peer, 'disk', succeeded, features);
  write({ met: [7, 8].map((member) => ({ member, life: 1, held: 1 })) });
  storage.forgetPeers([7], succeeded);
  for (let i = 0; i < 100; i++) write();
  storage.close(succeeded);
  const { identity, storage: next } = start(disk);
  expect([[...identity.peerDisks.keys()], identity.peerFeatures, next.journal.met]).toMatchObject([
    [8],
    [{ member: 8 }],
    [{ member: 8 }],
  ]);
});

test.each([
  ['s9-m7-i1-n1', undefined],
  ['s9-m8-i2-n1', undefined],
  ['s9-m7-i2-n1', 'E_DATA_OLD'],
])('the second start of a node finds %s in the folder of the unknown replica 7: %s', (id, code) => {
  const disk = new SimDisk({ random: seeded(1) });
  start(disk, fileSharedStorage).storage.close(succeeded);
  const path = `data/replicas/7/${id}.snapshot`;
  disk.makeDirectory('data/replicas/7', succeeded);
  disk.open(path, 'create', (file) => disk.close(file));
  expect([start(disk, fileSharedStorage).code, disk.paths().includes(path)]).toEqual([code, code !== undefined]);
});
