import { expect, test } from 'vitest';
import { replyStatus } from '../../../src/store/encoding/reply.ts';
import { Method } from '../../../src/store/method.ts';
import { Status } from '../../../src/store/status.ts';
import { bytes, realMember, text } from '../../fixtures/real-member.ts';
import { virtualClock } from '../../fixtures/virtual-clock.ts';

test('revoking a lease deletes its keys in one revision and in key order', async () => {
  const { put, get, watch, call } = await realMember();
  const lease = -(2n ** 63n);
  await call('Lease/LeaseGrant', { ID: lease, TTL: 60 });
  await expect(call('Lease/LeaseGrant', { ID: lease })).rejects.toThrow('9 etcdserver: lease already exists');
  await expect(call('Lease/LeaseGrant', { TTL: 1e12 })).rejects.toThrow('11 etcdserver: too large lease TTL');
  for (const key of ['c', 'b', 'a']) await put(key, 'v', { lease });
  await put('b');
  await put('c', 'w', { ignoreLease: true });
  expect((await get('c')).lease).toBe(lease);
  expect(await call('Lease/LeaseTimeToLive', { ID: lease, keys: true })).toMatchObject({
    grantedTTL: 60,
    keys: [bytes('a'), bytes('c')],
  });
  const stream = watch('a', { rangeEnd: bytes('z') });
  await stream.next();
  await call('Lease/LeaseRevoke', { ID: lease });
  expect((await stream.next()).events.map(({ kv }) => [text(kv.key), kv.modRevision])).toEqual([
    ['a', 7],
    ['c', 7],
  ]);
  expect((await call('Lease/LeaseTimeToLive', { ID: lease })).TTL).toBe(-1);
  await expect(put('a', 'v', { lease })).rejects.toThrow('5 etcdserver: requested lease not found');
});

test('LeaseTimeToLive counts down without an entry in the log', async () => {
  const skip = virtualClock();
  const { grant, call, replica, machine } = await realMember();
  const ID = await grant(600);
  const left = async () => (await call('Lease/LeaseTimeToLive', { ID })).TTL;
  // The new leader's own first entries may follow the grant.
  while ((await left()) > 598) skip(100);
  const [beganMs, { applied }] = [Date.now(), replica.status()];
  while ((await left()) > 595) skip(100);
  expect(Date.now() - beganMs).toBeGreaterThan(2500);
  expect(replica.status().applied).toBe(applied);

  // New leaders restart the TTL, but for a minute at most.
  const { leases } = machine.store;
  leases.get(ID).renewedMs -= 100_000;
  leases.extendedMs = leases.get(ID).renewedMs + 30_000;
  expect(await left()).toBeCloseTo(524, -1);
  leases.extendedMs += 60_000;
  expect(await left()).toBeCloseTo(554, -1);
});

test.each([[[1, 2]], [Array.from({ length: 8 }, () => 255)]])('a query for a TTL with the time %j is malformed', async (time) => {
  const { machine } = await realMember();
  expect(replyStatus(machine.query(Uint8Array.of(Method.timeToLiveQuery, ...time)))).toBe(Status.malformed);
});

test('a TTL that changes of leader have shortened comes with all keys, however many', { tags: 'large' }, async () => {
  const { grant, machine, server } = await realMember();
  const lease = await grant(600);
  const { store } = machine;
  for (let i = 0; i < 66_000; i++) store.put(bytes(String(i).padStart(5, '0')), bytes(''), lease);
  store.commit();
  store.leases.extendedMs = store.leases.get(lease).renewedMs + 360_000;
  const body = JSON.stringify({ ID: String(lease), keys: true });
  const response = await (await fetch(`${server.urls[0]}/v3/lease/timetolive`, { method: 'POST', body })).json();
  expect([response.ID, response.keys.length, response.grantedTTL]).toEqual([String(lease), 66_000, '600']);
  expect(Number(response.TTL)).toBeLessThanOrEqual(660);
});

test('a renewed lease outlives one that is not renewed, even after a snapshot replaced the state', async () => {
  const skip = virtualClock();
  const { put, get, grant, open, call, machine } = await realMember();
  const [kept, left] = [await grant(2), await grant(2)];
  await put('left', 'v', { lease: left });
  const sink = machine.restore();
  sink.write(machine.snapshot().next(65_536));
  sink.finish();
  const stream = open('Lease/LeaseKeepAlive', { ID: kept });
  while ((await get('left')) !== undefined) {
    expect((await stream.send({ ID: kept }).next()).TTL).toBe(2);
    skip(100);
  }
  expect((await call('Lease/LeaseLeases')).leases).toEqual([{ ID: kept }]);
  stream.send({ ID: left }).raw.end();
  expect(await stream.ended).toBe('0');
  expect(stream.messages.at(-1)).toMatchObject({ ID: left, TTL: 0 });
});

test('a flood of renewals is answered in order', { tags: 'large' }, async () => {
  const { open } = await realMember();
  const stream = open('Lease/LeaseKeepAlive', { ID: 0n });
  for (let ID = 1n; ID < 30_000n; ID++) stream.send({ ID });
  stream.raw.end();
  expect(await stream.ended).toBe('0');
  expect(stream.messages.filter(({ ID }, position) => ID === BigInt(position)).length).toBe(30_000);
});
