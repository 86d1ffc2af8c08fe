import { expect, test } from 'vitest';
import { sampleIdentity } from '@quorate/conformance/internal';
import type { Identity } from '@quorate/interface';
import { fileStorage } from '../../src/index.ts';
import { SimDisk, seeded } from '../fixtures/sim-disk.ts';

test('the features of peers are kept until others replace them', () => {
  const disk = new SimDisk({ random: seeded(1) });
  const host = { monotonicMs: () => 0, endOfTurn: () => undefined, at: () => ({ cancel: () => undefined }) };
  const [older, newer] = [1, 3].map((features) => [{ member: 7, incarnation: features, features }]);
  const found: unknown[] = [];
  for (const [peer, records] of [
    [7, older],
    [8, undefined],
    [7, newer],
    [7, undefined],
  ] as const) {
    const storage = fileStorage({ directory: 'data', disk, host, segmentBytes: 65_536 });
    storage.open(sampleIdentity, (identity) => found.push((identity as Identity).peerFeatures));
    storage.rememberPeer(peer, `disk-${peer}`, (failed) => expect(failed).toBeUndefined(), records);
    storage.close(() => undefined);
  }
  expect(found).toEqual([undefined, older, older, newer]);
});
