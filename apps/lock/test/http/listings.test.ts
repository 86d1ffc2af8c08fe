import { encodeText, type Tenure } from '@quorate/interface';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { firstInOrder } from '../../src/http/routes/paging.ts';
import { hidesTree } from '../../src/http/tree-access.ts';
import { permissions } from '../../src/jute/codes.ts';
import { ask } from '../fixtures/checked-fetch.ts';
import { openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';
import { openTreeClient, type TreeClient } from '../fixtures/tree-client.ts';

let listeners: TestListeners;
let zk: TreeClient;
const get = (path: string) => ask(listeners.urls[0] ?? '', 'GET', path);

beforeAll(async () => {
  listeners = await openTestListeners();
  zk = await openTreeClient(listeners.listeners[0]?.member ?? expect.unreachable());
});
afterAll(() => listeners.close());

test.each([0, 5, 6, 24, 25, 1000])('a page of %i items has the first ones', (length) => {
  const all = Array.from({ length }, (_, position) => (position * 7919) % 1009);
  const sorted = all.filter((one) => one !== 3).toSorted((a, b) => a - b);
  const page = firstInOrder(all, 5, { wanted: (one) => one !== 3, compare: (a, b) => a - b });
  expect(page).toEqual({ items: sorted.slice(0, 5), more: sorted.length > 5 });
});

test.each([4, 5, 100])('a page of %i items of 1 MiB has the first four', (length) => {
  const all = Array.from({ length }, (_, position) => (position * 7919) % 1009);
  const page = firstInOrder(all, 1000, { wanted: () => true, compare: (a, b) => a - b, lengthOf: () => 2 ** 20 });
  expect(page).toEqual({ items: all.toSorted((a, b) => a - b).slice(0, 4), more: length > 4 });
});

test('a page of children with long names is shorter', async () => {
  await zk.write({ op: 'create', path: '/wide' });
  for (const first of 'abcdef') await zk.write({ op: 'create', path: `/wide/${first.repeat(1_000_000)}` });
  expect((await get('/v1/nodes?path=/wide')).body).toMatchObject({ children: { length: 5 }, more: true });
});

test('children come in pages by name', async () => {
  for (const path of ['/p', '/p/c', '/p/a', '/p/b']) await zk.write({ op: 'create', path });
  const first = { stat: { numChildren: 3, cversion: 3 }, children: [{ name: 'a' }, { name: 'b' }], more: true };
  expect((await get('/v1/nodes?path=/p&limit=2')).body).toMatchObject(first);
  expect((await get('/v1/nodes?path=/p&after=b')).body).toMatchObject({ children: [{ name: 'c' }], more: false });
  expect((await get('/v1/nodes?after=p')).body).toMatchObject({ path: '/', children: [{ name: 'wide' }, { name: 'zookeeper' }] });
});

test.each([
  ['null', undefined, { data: null }],
  ['bytes', Uint8Array.of(0xff, 1), { data: 'ff01', encoding: 'hex' }],
  ['controls', Uint8Array.of(0, 65), { data: '0041', encoding: 'hex' }],
  ['long', encodeText(`\n${'ä'.repeat(3000)}`), { data: `\n${'ä'.repeat(2047)}`, encoding: 'utf-8', stat: { dataLength: 6001 } }],
])('data is truncated, and shown as text only if it is text: %s', async (name, data, shown) => {
  await zk.write({ op: 'create', path: `/${name}`, data });
  expect((await get(`/v1/nodes?path=/${name}`)).body).toMatchObject(shown);
});

test('a protected znode shows neither data nor Stat, and no ACL shows a hash', async () => {
  const owner = { permissions: permissions.all, scheme: 'digest', id: 'me:hash' };
  await zk.write({ op: 'create', path: '/q', acl: [owner, { permissions: permissions.all, scheme: 'world', id: 'anyone' }] });
  await zk.write({ op: 'create', path: '/q/secret', acl: [owner] });
  const parent = { acl: [{ id: 'me:x' }, { id: 'anyone' }], children: [{ name: 'secret', stat: null }] };
  expect((await get('/v1/nodes?path=/q')).body).toMatchObject(parent);
  expect(await get('/v1/nodes?path=/q/secret')).toMatchObject({ status: 403, body: { code: 'E_ACL' } });
  const added = await ask(listeners.urls[0] ?? '', 'POST', '/v1/members', { peerUrls: ['tcp://n2:2888'], learner: true });
  expect(added).toMatchObject({ status: 403, body: { code: 'E_ACL' } });
});

test('sessions are ordered by id or, at the leader, by how close they are to expiry', async () => {
  const { machine } = listeners.listeners[0]?.member ?? expect.unreachable();
  const { session } = (await ask(listeners.urls[0] ?? '', 'POST', '/v1/sessions', { ttlMs: 1000, name: 'short' })).body;
  const first = { session: zk.session, protocol: 'zookeeper', silentMs: null };
  expect((await get('/v1/sessions?limit=1')).body).toMatchObject({ sessions: [first], more: true });
  expect((await get(`/v1/sessions?after=${zk.session}`)).body).toMatchObject({
    sessions: [{ session, protocol: 'http' }],
    more: false,
  });
  let nowMs = 0;
  machine.duties({ now: () => nowMs, at: () => ({ cancel: () => undefined }), propose: () => undefined } as unknown as Tenure);
  nowMs = 600;
  const sessions = [session, zk.session].map((id) => ({ session: id, silentMs: 600 }));
  expect((await get('/v1/sessions?order=suspicion')).body).toMatchObject({ sessions });
});

test.each([
  ['zk', 'http', '', false],
  ['zks', 'http', '', false],
  ['zks', 'http', 'certificates', true],
  ['zks', 'https', 'certificates', false],
  ['zk', 'http', 'certificates', false],
])('with %s, %s and "%s" required, the tree is hidden: %s', (zooKeeper, api, required, isHidden) => {
  const urls = { listenClientUrls: [`${zooKeeper}://a:1`], listenApiUrls: [`${api}://a:2`] };
  const clientTls = required === 'certificates' ? { trustedCaFile: 'ca.pem' } : {};
  expect(hidesTree({ ...urls, clientTls })).toBe(isHidden);
});
