import { generateKeyPairSync } from 'node:crypto';
import { Compare, PutRequest, RangeRequest, TxnRequest } from '@quorate/codec-protobuf/etcd';
import { expect, test } from 'vitest';
import { bytes, realMember, text, watching } from '../../fixtures/real-member.ts';

const denied = '7 etcdserver: permission denied';
const invalid = '16 etcdserver: invalid auth token';
const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const jwt = { algorithm: 'ES256', signingKey: privateKey, verifyingKey: publicKey, ttlMs: 60_000 };
const range = (key, rangeEnd = '') => ({ key: bytes(key), rangeEnd: bytes(rangeEnd) });

/** Sets up the user Ann, who may read and write [a, c), read [c, e), and write w. */
async function guarded(settings = {}) {
  const member = await realMember(settings);
  const { call } = member;
  await call('Auth/RoleAdd', { name: 'ann' });
  for (const name of ['root', 'ann']) {
    await call('Auth/UserAdd', { name, password: 'secret' });
    await call('Auth/UserGrantRole', { user: name, role: name });
  }
  for (const [permType, keys] of [
    [2, range('a', 'c')],
    [0, range('c', 'e')],
    [1, range('w')],
  ])
    await call('Auth/RoleGrantPermission', { name: 'ann', perm: { permType, ...keys } });
  await call('Auth/AuthEnable');
  const login = async (name, password = 'secret') => (await call('Auth/Authenticate', { name, password })).token;
  return { ...member, login, root: member.as(await login('root')), ann: member.as(await login('ann')) };
}

test('everything that a request could reveal or change needs its permission', async () => {
  const { ann, root, put } = await guarded();
  const lease = await root.grant();
  await root.put('x', 'v', { lease });
  await expect(put('a')).rejects.toThrow('3 etcdserver: user name is empty');
  await Promise.all([
    ann.put('a'),
    ann.put('w'),
    ann.call('KV/Range', range('a', 'e')),
    ann.call('Lock/Lock', { name: bytes('b') }),
  ]);
  const hidden = { requestTxn: TxnRequest.create({ failure: [{ requestRange: RangeRequest.create(range('x')) }] }) };
  for (const [method, request] of [
    ['KV/Put', range('c')],
    ['KV/Put', { ...range('w'), prevKv: true }],
    ['KV/Put', { ...range('a'), lease }],
    ['KV/Range', range('a', '\0')],
    ['KV/Range', range('a', 'e\0')],
    ['KV/RangeStream', range('x')],
    ['KV/DeleteRange', range('a', 'd')],
    ['KV/DeleteRange', { ...range('w'), prevKv: true }],
    ['KV/Txn', { failure: [hidden] }],
    ['KV/Txn', { compare: [Compare.create(range('a', 'z'))] }],
    ['KV/Txn', { failure: [{ requestPut: PutRequest.create({ ...range('a'), lease }) }] }],
    ['KV/Compact', { revision: 1 }],
    ['Lease/LeaseRevoke', { ID: lease }],
    ['Lease/LeaseKeepAlive', { ID: lease }],
    ['Lease/LeaseTimeToLive', { ID: lease, keys: true }],
    ['Lock/Lock', { name: bytes('x') }],
    ['Election/Observe', { name: bytes('x') }],
    ['Auth/AuthDisable'],
    ['Auth/UserGet', { name: 'root' }],
    ['Auth/UserGrantRole', { user: 'ann', role: 'root' }],
    ['Maintenance/HashKV'],
    ['Maintenance/Alarm', { action: 1, alarm: 1 }],
    ['Cluster/MemberRemove'],
  ])
    await expect(ann.call(method, request), method).rejects.toThrow(denied);
  expect((await ann.watch('a', { rangeEnd: bytes('\0') }).next()).cancelReason).toBe(
    'rpc error: code = PermissionDenied desc = etcdserver: permission denied',
  );
  expect((await ann.watch('x', { startRevision: -1 }).next()).cancelReason).toContain('compacted');
  expect((await ann.watch('a').next()).canceled).toBe(false);
  await root.call('Auth/RoleRevokePermission', { role: 'ann', ...range('w') });
  await expect(ann.put('w')).rejects.toThrow(denied);
});

test.each([
  ['simple', {}],
  ['JWT', { jwt }],
])(
  'a %s token survives a snapshot, but not a password change or the deletion of its user',
  { tags: 'large' },
  async (_kind, settings) => {
    const { ann, root, login, as, machine } = await guarded(settings);
    const token = await login('ann');
    const snapshot = machine.snapshot().next(65_536);
    for (const secret of ['secret', token]) expect(text(snapshot)).not.toContain(secret);
    const sink = machine.restore();
    sink.write(snapshot);
    sink.finish();
    await as(token).put('a');
    const unsigned = `${Buffer.from('{"alg":"none"}').toString('base64url')}.${token.split('.')[1]}.`;
    for (const wrong of ['', `x${token}`, unsigned]) await expect(as(wrong).put('a')).rejects.toThrow(invalid);
    await expect(root.call('Auth/UserChangePassword', { name: 'ann', hashedPassword: 'x' })).rejects.toThrow(
      'Use the "password" field',
    );
    await root.call('Auth/UserChangePassword', { name: 'ann', password: 'new' });
    await expect(ann.put('a')).rejects.toThrow(invalid);
    await expect(login('ann')).rejects.toThrow('authentication failed');
    const newer = as(await login('ann', 'new'));
    await root.call('Auth/UserDelete', { name: 'ann' });
    await root.call('Auth/UserAdd', { name: 'ann', password: 'new' });
    await expect(newer.put('a')).rejects.toThrow(invalid);
  },
);

test.each([{ tokenTtlMs: 0 }, { jwt: { ...jwt, ttlMs: -1000 } }])('a token expires after its TTL', async (settings) => {
  await expect((await guarded(settings)).ann.put('a')).rejects.toThrow(invalid);
});

test('status, members and alarms are open to any user, but not to anonymous clients', async () => {
  const { ann, call } = await guarded();
  for (const method of ['Maintenance/Status', 'Maintenance/Alarm', 'Cluster/MemberList']) {
    await ann.call(method);
    await expect(call(method), method).rejects.toThrow('3 etcdserver: user name is empty');
  }
});

test('a user lists the leases only if it may read all their keys', async () => {
  const { ann, root } = await guarded();
  const lease = await root.grant();
  await root.put('d', 'v', { lease });
  expect((await ann.call('Lease/LeaseLeases')).leases).toEqual([{ ID: lease }]);
  await root.put('w', 'v', { lease: await root.grant() });
  await expect(ann.call('Lease/LeaseLeases')).rejects.toThrow(denied);
});

test('a role that is deleted and added again is not granted to its former users', async () => {
  const { root } = await guarded();
  await root.call('Auth/RoleDelete', { role: 'ann' });
  await root.call('Auth/RoleAdd', { name: 'ann' });
  expect((await root.call('Auth/UserGet', { name: 'ann' })).roles).toEqual([]);
});

test('a change to the empty password locks a user out', async () => {
  const { root, login } = await guarded();
  await root.call('Auth/UserChangePassword', { name: 'ann' });
  await expect(login('ann', '')).rejects.toThrow('authentication failed');
});

test('a new password is hashed only if the caller is root', async () => {
  const { ann } = await guarded();
  for (const method of ['Auth/UserAdd', 'Auth/UserChangePassword'])
    await expect(ann.call(method, { name: 'ann', hashedPassword: 'x' })).rejects.toThrow(denied);
});

test('the stream of a deleted user has an invalid token', async () => {
  const { ann, root } = await guarded();
  const stream = ann.watch('a');
  await stream.next();
  await root.call('Auth/UserDelete', { name: 'ann' });
  stream.send({ cancelRequest: { watchId: 0 } });
  expect((await stream.next()).canceled).toBe(true);
  expect((await stream.send(watching('a')).next()).cancelReason).toContain('invalid auth token');
});

test.each([
  ['Auth/UserDelete', { name: 'ann' }],
  ['Auth/UserChangePassword', { name: 'ann', password: 'new' }],
  ['Auth/UserRevokeRole', { name: 'ann', role: 'ann' }],
  ['Auth/RoleRevokePermission', { role: 'ann', ...range('a', 'c') }],
])('a watch and an Observe get no event after %s', async (method, request) => {
  const { ann, root } = await guarded();
  const { leader } = await root.call('Election/Campaign', { name: bytes('b'), lease: await root.grant(), value: bytes('old') });
  const streams = [ann.watch('b', { rangeEnd: bytes('c') }), ann.open('Election/Observe', { name: bytes('b') })];
  for (const stream of streams) await stream.next();
  // A change that takes nothing from Ann.
  await root.call('Auth/RoleAdd', { name: 'other' });
  await root.call('Election/Proclaim', { leader, value: bytes('public') });
  for (const stream of streams) await stream.next();
  await root.call(method, request);
  await root.call('Election/Proclaim', { leader, value: bytes('secret') });
  expect(await streams[0].ended).toMatch(/^14 /u);
  expect(await streams[1].ended).toMatch(/^(?:7|16) /u);
  expect(streams.flatMap(({ messages }) => messages)).toEqual([]);
});

test('a watch that began without a login ends when authentication is enabled', async () => {
  const { root, watch, login, as } = await guarded();
  await root.call('Auth/AuthDisable');
  const stream = watch('a');
  await stream.next();
  await root.call('Auth/AuthEnable');
  await as(await login('root')).put('a');
  expect([await stream.ended, stream.messages]).toEqual([expect.stringMatching(/^14 /u), []]);
});
