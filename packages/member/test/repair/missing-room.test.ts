import { failure } from '@quorate/interface';
import { memoryStorage } from '@quorate/storage-memory';
import { expect, test } from 'vitest';
import { SelfRepair } from '../../src/repair/self-repair.ts';
import { Cluster } from '../fixtures/cluster.ts';

test.each([
  [false, 'dialled'],
  [true, 'no room for a second copy'],
])('a repair waits for room before it asks, unless the member is stopping: %s', async (isCanceled, text) => {
  const { world } = new Cluster();
  const host = world.host();
  const missing = [5, 5, 0];
  const pending = { code: 'E_JOURNAL_CORRUPT', text: 'damaged.', atMs: 1, member: 1, clusterId: 'c' };
  const storage = Object.assign(memoryStorage({ host }), {
    readRepair: (done: (record: object) => void) => done({ count: 0, lastAtMs: 0, peerUrls: ['memory://b'], pending }),
    writeRepair: (_record: object, done: () => void) => done(),
    setAside: () => expect.unreachable(),
    missingRoom: (_label: number, done: (bytes?: number) => void) => done(missing.shift()),
  });
  const request = { name: 'a', peerUrls: ['memory://a'], cluster: [], host, storage, report() {} };
  const dial = () => Promise.resolve(failure('E_USAGE', 'dialled', 64));
  const setup = {
    options: true,
    core: { abilities: { reconfigure: true } },
    stateMachine: {},
    dial,
    isCanceled: () => isCanceled,
  };
  const failed = await world.run(new SelfRepair(request as never, setup as never).prepare({ examines: false, isForced: false }));
  expect([failed?.text, missing.length]).toEqual([expect.stringContaining(text), isCanceled ? 2 : 0]);
});
