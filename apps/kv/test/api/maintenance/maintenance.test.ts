import { TimeMarks } from '@quorate/replica/internal';
import { AutoCompaction } from '../../../src/api/kv/auto-compaction.ts';
import { expect, test } from 'vitest';
import { bytes, realMember, soon, text } from '../../fixtures/real-member.ts';

const everything = { key: bytes('\0'), rangeEnd: bytes('\0') };

test('a full store accepts puts again after delete, compact, defrag and disarm', async () => {
  const { put, call, grant } = await realMember({ quotaBytes: 100_000 });
  const full = '8 etcdserver: mvcc: database space exceeded';
  await put('a', 'x'.repeat(60_000));
  await expect(put('b', 'x'.repeat(60_000))).rejects.toThrow(full);
  await expect(grant()).rejects.toThrow(full);
  expect((await call('Maintenance/Status')).errors).toEqual([expect.stringContaining('alarm:NOSPACE')]);
  await call('KV/Compact', (await call('KV/DeleteRange', everything)).header);
  await call('Maintenance/Defragment');
  await expect(put('b')).rejects.toThrow(full);
  await call('Maintenance/Alarm', { ...(await call('Maintenance/Alarm')).alarms[0], action: 2 });
  await put('b', 'x'.repeat(60_000));
});

test('the leader compacts automatically, and hashes depend on the content', async () => {
  const { put, call } = await realMember({ retention: { revisions: 8 } });
  await put('k');
  const { hash } = await call('Maintenance/HashKV');
  await put('k');
  expect((await call('Maintenance/HashKV', { revision: 2 })).hash).toBe(hash);
  expect((await call('Maintenance/Hash')).hash).not.toBe(hash);
  for (let i = 0; i < 7; i++) await put('k');
  await expect.poll(() => call('Maintenance/HashKV'), soon).toMatchObject({ compactRevision: 2, hashRevision: 10 });
});

test('a periodic compaction keeps the whole period', () => {
  const retention = new AutoCompaction({ durationMs: 1000 });
  expect(
    [0, 500, 999, 1000, 1499, 1500].map((now) =>
      retention.due(now, { revision: 10 + now, compacted: -1, revisionTimes: new TimeMarks() }, 0),
    ),
  ).toEqual([undefined, undefined, undefined, 10, 10, 510]);
});

test('the time to live leaves out what changes of leader could not add', async () => {
  const { grant, call, machine } = await realMember();
  const ID = await grant(3600);
  const { leases } = machine.store;
  leases.set({ ...leases.get(ID), renewedMs: -660_000 });
  expect(await call('Lease/LeaseTimeToLive', { ID })).toMatchObject({ ID, grantedTTL: 3600, TTL: expect.closeTo(3000, -2) });
});

test('compactions by revision are five minutes apart', () => {
  const retention = new AutoCompaction({ revisions: 10 });
  expect(retention.due(0, { revision: 20, compacted: -1, revisionTimes: new TimeMarks() }, 0)).toBe(10);
  expect(
    [299_999, 300_000].map((now) => retention.due(now, { revision: 90, compacted: 10, revisionTimes: new TimeMarks() }, 0)),
  ).toEqual([undefined, 80]);
});

test('a streamed range has the keys of the range, and its count at the end', { tags: 'large' }, async () => {
  const { put, open } = await realMember();
  for (let i = 10; i < 40; i++) await put(`k${i}`, 'x'.repeat(50_000));
  const stream = open('KV/RangeStream', { ...everything, limit: 29 });
  expect(await stream.ended).toBe('0');
  const parts = stream.messages.map(({ rangeResponse }) => rangeResponse);
  expect(parts.flatMap(({ kvs }) => kvs.map(({ key }) => text(key)))).toEqual(Array.from({ length: 29 }, (_, i) => `k${i + 10}`));
  expect([parts[0], parts.at(-1)]).toMatchObject([{ count: 0 }, { count: 30, more: true, header: { revision: 31 } }]);
});
