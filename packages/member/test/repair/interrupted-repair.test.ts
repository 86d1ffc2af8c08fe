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
  const optionsOf = (name: string, selfRepair: object | boolean) => {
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
    open(selfRepair: object | boolean, faults: object = {}, more: object = {}) {
      const options = optionsOf('c', selfRepair);
      Object.assign(options.storage, faults);
      return cluster.open('c', { ...options, ...more });
    },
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

test('a member that cannot record its damage keeps its data', async () => {
  const { disk, calls, open } = await interrupted('E_JOURNAL_CORRUPT');
  disk.record = undefined;
  const faults = {
    readMember: (done) => done(failure('E_IDENTITY_DAMAGED', 'damaged.', 65)),
    writeRepair: (_record, done) => done(failure('E_DISK_FULL', 'the disk is full.', 74)),
  };
  await expect(open(true, faults)).rejects.toThrow('the disk is full');
  expect(calls).toEqual([]);
});

test('a repair that comes too soon says how to start once the right volume is back', async () => {
  const { disk, member, open } = await interrupted('E_DATA_OLD');
  disk.record = { ...disk.record, count: 1 };
  const selfRepair = { wiped: true, minIntervalMs: Number.MAX_SAFE_INTEGER };
  await expect(open(selfRepair)).rejects.toThrow(/already replaced.*delete the file "repair"/u);
  disk.record = undefined;
  expect((await open(selfRepair)).status().identity.member).toBe(member);
});

test('a repair waits for room for a second copy before it touches the data', async () => {
  const { calls, open } = await interrupted('E_JOURNAL_CORRUPT');
  const missingRoom = (_label, done) => done(calls.push('measures') < 3 ? 1 : 0);
  await expect(open(true, { missingRoom })).rejects.toThrow('a rename has failed');
  expect(calls).toEqual(['measures', 'measures', 'measures', 'c sets its data aside']);
});

test('a member with an empty storage gets a new id before it starts', async () => {
  const { disk, member, open } = await interrupted('');
  Object.assign(disk, { medium: memoryMedium(), record: undefined });
  expect((await open({ wiped: true })).status().identity.member).not.toBe(member);
});

test('a member whose options and record name no peer asks the members of its first start', async () => {
  const { open } = await interrupted('E_JOURNAL_CORRUPT');
  await expect(open(true, {}, { members: { c: 'memory://c' } })).rejects.toThrow('a rename has failed');
});

test('a member that cannot compare the others with what it remembers keeps its data', async () => {
  const { calls, open } = await interrupted('E_JOURNAL_CORRUPT');
  const readLives = (): never => {
    throw new Error('the database is closed');
  };
  await expect(open(true, { readLives })).rejects.toThrow(/readLives threw.*the database is closed/u);
  expect(calls).toEqual([]);
});
