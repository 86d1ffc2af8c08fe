import { failure } from '@quorate/interface';
import type { Failure, RepairRecord } from '@quorate/interface';
import { memoryMedium, memoryStorage } from '@quorate/storage-memory';
import { expect, test } from 'vitest';
import { Cluster } from '../fixtures/cluster.ts';

/** Three members, of which `c` has crashed after it has recorded a failure with this code. Setting data aside always fails. */
async function interrupted(code: string) {
  const cluster = new Cluster();
  const disks = Object.fromEntries(
    ['a', 'b', 'c'].map((name) => [name, { medium: memoryMedium(), record: undefined as RepairRecord | undefined }]),
  );
  const calls: string[] = [];
  const optionsOf = (name: string, selfRepair: object | boolean): object => {
    const disk = disks[name];
    const storage = Object.assign(memoryStorage({ host: cluster.world.host(), medium: disk.medium }), {
      readRepair: (done: (record: RepairRecord | undefined) => void) => done(disk.record),
      writeRepair(record: RepairRecord, done: () => void) {
        disk.record = record;
        done();
      },
      setAside(_label: number, done: (failed: Failure) => void) {
        calls.push(`${name} sets its data aside`);
        done(failure('E_DISK_IO', 'a rename has failed.', 74));
      },
    });
    return { storage, selfRepair, ...(selfRepair !== false && { joinTransport: () => cluster.network.transport() }) };
  };
  await cluster.start((name) => optionsOf(name, { wiped: true }));
  await cluster.execute('c', { add: 1 });
  const { member, clusterId } = cluster.get('c').status().identity;
  cluster.crash('c');
  disks['c'].medium.crash();
  disks['c'].record = { count: 0, lastAtMs: 0, peerUrls: [], pending: { code, text: 'damaged.', atMs: 1, member, clusterId } };
  return {
    disk: disks['c'],
    member,
    calls,
    open: (selfRepair: object | boolean) => cluster.open('c', optionsOf('c', selfRepair)),
  };
}

test('a member that cannot set its old data aside takes no new id', async () => {
  const { disk, open } = await interrupted('E_JOURNAL_CORRUPT');
  await expect(open(true)).rejects.toThrow('a rename has failed');
  expect([disk.record?.pending?.code, disk.record?.assigned]).toEqual(['E_JOURNAL_CORRUPT', undefined]);
});

test('a storage that an unfinished repair has emptied does not start under the old id', async () => {
  const { disk, open } = await interrupted('E_JOURNAL_CORRUPT');
  disk.medium = memoryMedium();
  await expect(open(false)).rejects.toThrow('the repair of this member has not finished');
});

test('data that was taken for a stale copy is kept once the option for that is withdrawn', async () => {
  const { member, calls, open } = await interrupted('E_DATA_OLD');
  expect([(await open(true)).status().identity.member, calls]).toEqual([member, []]);
});
