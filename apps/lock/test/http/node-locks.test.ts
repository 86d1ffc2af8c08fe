import { encodeText } from '@quorate/interface';
import { afterEach, describe, expect, test } from 'vitest';
import { lockClient } from '../../src/client/index.ts';
import { createFlags, permissions } from '../../src/jute/codes.ts';
import { lockCommands } from '../../src/machine/index.ts';
import { ask, type CheckedAnswer } from '../fixtures/checked-fetch.ts';
import { openTestListeners, type TestListenerOptions, type TestListeners } from '../fixtures/test-listener.ts';
import { openTreeClient } from '../fixtures/tree-client.ts';

let listeners: TestListeners;
afterEach(() => listeners.close());

const lock = '/v1/node-locks/%2Fa';
const outcome = ({ status, body }: CheckedAnswer): string => `${status} ${String(body['code'] ?? body['status'])}`;

async function start(options: TestListenerOptions = {}, size = 1) {
  listeners = await openTestListeners(size, options);
  const [{ url, member } = expect.unreachable()] = listeners.listeners;
  const zk = await openTreeClient(member);
  await zk.write({ op: 'create', path: '/a' });
  const open = async (): Promise<number> => Number((await ask(url, 'POST', '/v1/sessions', { ttlMs: 60_000 })).body['session']);
  const session = await open();
  const post = (verb: string, fields: object = {}, at = lock) =>
    ask(url, 'POST', `${at}/${verb}`, { session, request: 1, ...fields });
  const get = (path = lock) => ask(url, 'GET', path);
  const names = (): string[] => [...(member.machine.tree.get('/a')?.children ?? [])].map((node) => node.path.slice(3));
  const queued = (length: number) => expect.poll(() => names().length, { interval: 2 }).toBe(length);
  return { url, member, zk, open, session, post, get, names, queued };
}

test('a repeated acquire is a read', async () => {
  const { zk, post } = await start();
  await zk.contend('/a/_c_1f-lock-');
  expect(outcome(await post('acquire', { waitMs: 0 }))).toBe('202 waiting');
  const entries = listeners.cluster.log.length;
  expect(outcome(await post('acquire', { waitMs: 10 }))).toBe('202 waiting');
  expect(listeners.cluster.log).toHaveLength(entries);
});

describe('the queue below a path', () => {
  test.each([
    ['_c_1f-lock-', '_c_0a-lock-', 1],
    ['ff__lock__', '0a__rlock__', 1],
    ['ff__rlock__', '0a__rlock__', 2],
    ['_c_1f-__WRIT__', '_c_0a-__READ__', 1],
    ['_c_1f-__READ__', '_c_0a-__READ__', 2],
    ['_c_1f-__READ__', '_c_0a-__WRIT__', 1],
  ])('of %s and %s has %i holding, with the czxid as token', async (first, second, holding) => {
    const { zk, get } = await start();
    await zk.write({ op: 'create', path: '/a/no lock' });
    const nodes = [await zk.contend(`/a/${first}`, { data: encodeText('me') }), await zk.contend(`/a/${second}`)];
    const shown = nodes.map(({ path, czxid }) => ({ node: path.slice(3), session: zk.session, token: czxid }));
    const queue = { path: '/a', holders: shown.slice(0, holding), waiters: shown.slice(holding), holding, waiting: 2 - holding };
    expect((await get()).body).toMatchObject(queue);
    expect((await get('/v1/node-locks/a')).body).toHaveProperty('holders.0.metadata', 'me');
    expect((await get('/v1/node-locks')).body).toMatchObject({ locks: [queue], more: false });
    expect((await get(`${lock}/check?token=${shown[0]?.token}`)).body).toMatchObject({ valid: true, session: zk.session });
    expect((await get(`${lock}/check?token=${shown[1]?.token}`)).body).toMatchObject({ valid: holding === 2 });
  });

  test('keeps its order after a multi that deleted its holder and failed', async () => {
    const { zk, get } = await start();
    const holder = await zk.contend('/a/x-lock-');
    await zk.contend('/a/y-lock-');
    const operations = [holder.path, '/missing'].map((path) => ({ op: 'delete', path }) as const);
    await zk.write({ op: 'multi', operations });
    expect((await get()).body).toMatchObject({ holders: [{ token: holder.czxid }] });
  });

  test('is listed in pages', async () => {
    const { post, get } = await start();
    for (const [position, name] of ['d', 'b', 'c'].entries())
      await post('acquire', { request: position + 1 }, `/v1/node-locks/${name}`);
    expect((await get('/v1/node-locks?limit=2')).body).toMatchObject({ locks: [{ path: '/b' }, { path: '/c' }], more: true });
    expect((await get('/v1/node-locks?after=/c')).body).toMatchObject({ locks: [{ path: '/d' }], more: false });
  });
});

describe('a request over HTTP', () => {
  test('creates a znode that each recipe sorts by its sequence number', async () => {
    const { zk, post, names } = await start();
    await zk.contend('/a/x-lock-');
    await post('acquire', { waitMs: 0 });
    await post('acquire', { request: 2, mode: 'shared', waitMs: 0 });
    expect(names().slice(1)).toEqual([
      'http-1-lock-0000000001__WRIT__0000000001__lock__0000000001',
      'http-2-lock-0000000002__READ__0000000002__rlock__0000000002',
    ]);
  });

  test('waits for a recipe’s znode, and gets a higher token when that is deleted', async () => {
    const { zk, post, get, queued } = await start();
    const holder = await zk.contend('/a/x__lock__');
    expect(outcome(await post('acquire', { wait: false }))).toBe('409 E_LOCK_HELD');
    expect((await post('acquire', { waitMs: 0 })).body).toMatchObject({ status: 'waiting', ahead: 0 });
    const polls = [post('acquire'), post('acquire', { request: 2, mode: 'shared' })];
    await queued(3);
    await zk.write({ op: 'delete', path: holder.path });
    const token = Number((await polls[0])?.body['token']);
    expect(token).toBeGreaterThan(holder.czxid);
    expect((await get(`${lock}/check?token=${holder.czxid}`)).body).toEqual({ valid: false, session: 0, newest: token });
    expect(outcome(await post('release', { token: token + 1 }))).toBe('409 E_NOT_HELD');
    await post('release', { token });
    expect((await polls[1])?.body['token']).toBeGreaterThan(token);
    expect(outcome(await post('acquire', { request: 3, mode: 'shared', wait: false }))).toBe('200 granted');
  });

  test('can be repeated, and does not begin again after its end', async () => {
    const { zk, post, names } = await start();
    const { body } = await post('acquire');
    expect((await post('acquire')).body).toEqual(body);
    expect((await post('cancel')).body).toEqual(body);
    for (let time = 0; time < 2; time++) expect((await post('release', { token: body['token'] })).status).toBe(200);
    await post('cancel', { request: 2 });
    const { token } = (await post('acquire', { request: 3 })).body;
    await zk.write({ op: 'delete', path: `/a/${names()[0]}` });
    expect(outcome(await post('release', { request: 3, token }))).toBe('409 E_NOT_HELD');
    for (const request of [1, 2, 3]) expect(outcome(await post('acquire', { request }))).toBe('409 E_REQUEST_OVER');
    expect(names()).toEqual([]);
  });

  test('that waits learns of its cancellation, and of the end of its session', async () => {
    const { url, zk, session, post, queued } = await start();
    await zk.contend('/a/x-lock-');
    const polls = [post('acquire').then(outcome), post('acquire', { request: 2 }).then(outcome)];
    await queued(3);
    expect(outcome(await post('cancel'))).toBe('200 cancelled');
    await ask(url, 'DELETE', `/v1/sessions/${session}`);
    expect(await Promise.all(polls)).toEqual(['409 E_REQUEST_OVER', '410 E_NO_SESSION']);
    await queued(1);
  });

  test('leaves the queue with its connection, if it says so', async () => {
    const { url, zk, session, queued } = await start();
    await zk.contend('/a/x-lock-');
    const leaving = new AbortController();
    const body = JSON.stringify({ session, request: 1, cancelOnDisconnect: true });
    const headers = { 'content-type': 'application/json' };
    const poll = fetch(`${url}${lock}/acquire`, { method: 'POST', headers, body, signal: leaving.signal });
    await queued(2);
    leaving.abort();
    await expect(poll).rejects.toThrow('aborted');
    await queued(1);
  });

  test('gets a grant that reaches its member in a snapshot', async () => {
    const { member, zk, session } = await start({}, 2);
    const other = listeners.listeners[1] ?? expect.unreachable();
    const holder = await zk.contend('/a/x-lock-');
    const poll = ask(other.url, 'POST', `${lock}/acquire`, { session, request: 1 });
    await expect.poll(() => other.member.machine.tree.get('/a')?.childCount, { interval: 2 }).toBe(2);
    other.member.pause();
    await zk.write({ op: 'delete', path: holder.path });
    other.member.restoreFrom(member);
    other.listener.restored();
    expect(outcome(await poll)).toBe('200 granted');
    expect(other.member.machine.stateHash()).toBe(member.machine.stateHash());
  });

  test('has nothing to do with the lock of the same name', async () => {
    const { post, open } = await start();
    await post('acquire');
    expect(outcome(await post('acquire', { session: await open() }, '/v1/locks/%2Fa'))).toBe('200 granted');
  });

  test('creates missing parents, or nothing if that would exceed a quota', async () => {
    const { member, zk, post } = await start();
    const quota = '/zookeeper/quota/a';
    await zk.write({ op: 'create', path: quota });
    await zk.write({ op: 'create', path: `${quota}/zookeeper_limits`, data: encodeText('countHardLimit=3') });
    await zk.write({ op: 'create', path: `${quota}/zookeeper_stats` });
    expect(outcome(await post('acquire', {}, `${lock}%2Fb%2Fc`))).toBe('409 E_QUOTA');
    expect(member.machine.tree.get('/a/b')).toBeUndefined();
    expect(outcome(await post('acquire', {}, `${lock}%2Fb`))).toBe('200 granted');
  });

  test('is refused at a path that can have no lock', async () => {
    const { zk, post } = await start();
    await zk.write({ op: 'create', path: '/gone', flags: createFlags.ephemeral });
    for (const path of ['/', '/a/', '/a//b', '/a/../b', '/zookeeper', '/zookeeper/quota/a', '/gone', '/gone/b', '/a\0'])
      expect(outcome(await post('acquire', {}, `/v1/node-locks/${encodeURIComponent(path)}`)), path).toBe('400 E_PATH');
  });

  test('is not proposed until all members support znodes', async () => {
    const { url, member, session, post } = await start();
    const before = listeners.cluster.log.length;
    member.behind = { older: ['n2', 'n3'], unlinked: [] };
    for (const verb of ['acquire', 'cancel'])
      expect((await post(verb)).body['message']).toMatch(/^E_VERSION: .* older version: n2, n3/u);
    member.behind = { older: [], unlinked: ['n4'] };
    expect((await post('release', { token: 1 })).body['message']).toMatch(/^E_VERSION: .* n4/u);
    await ask(url, 'DELETE', `/v1/sessions/${session}`);
    expect(listeners.cluster.log.slice(before).map(({ command }) => command[0])).toEqual([lockCommands.closeSession(session)[0]]);
  });
});

describe('an anonymous caller', () => {
  const owner = [{ permissions: permissions.all, scheme: 'digest', id: 'me:hash' }];
  const ip = (id: string, allowed: number = permissions.all) => [{ permissions: allowed, scheme: 'ip', id }];

  test('neither sees nor joins a protected lock, and cannot end its holder’s session', async () => {
    const { url, zk, post, get, names } = await start();
    await zk.contend('/a/x-lock-');
    await zk.write({ op: 'setAcl', path: '/a', acl: [...owner, ...ip('10.0.0.0/8')] });
    const reads = [await get(), await get(`${lock}/check?token=1`)];
    const writes = [
      await post('acquire'),
      await post('acquire', {}, `${lock}%2Fb`),
      await post('cancel'),
      await post('release', { token: 1 }),
    ];
    const end = await ask(url, 'DELETE', `/v1/sessions/${zk.session}`);
    expect(new Set([...reads, ...writes, end].map(outcome))).toEqual(new Set(['403 E_ACL']));
    expect((await get('/v1/node-locks')).body['locks']).toEqual([]);
    expect(names()).toHaveLength(1);
  });

  test('learns only the name of a protected lock znode', async () => {
    const { zk, get } = await start();
    await zk.contend('/a/x-lock-', { data: encodeText('secret'), acl: owner });
    expect((await get()).body['holders']).toEqual([
      { node: 'x-lock-0000000000', mode: 'exclusive', session: 0, token: 0, metadata: '' },
    ]);
    expect(outcome(await get(`${lock}/check?token=1`))).toBe('403 E_ACL');
  });

  test('is authorized by its address, and its znodes inherit the ACL', async () => {
    const { member, zk, post } = await start();
    await zk.write({ op: 'create', path: '/b', acl: ip('127.0.0.0/8', permissions.read | permissions.create) });
    expect(outcome(await post('acquire', {}, '/v1/node-locks/b'))).toBe('403 E_ACL');
    await zk.write({ op: 'setAcl', path: '/a', acl: ip('127.0.0.0/8') });
    expect(outcome(await post('acquire', {}, `${lock}%2Fb`))).toBe('200 granted');
    expect([...(member.machine.tree.get('/a/b')?.children ?? [])].map(({ acl }) => acl)).toEqual([ip('127.0.0.0/8')]);
  });

  test('cannot access znodes if ZooKeeper clients need a certificate', async () => {
    const { url, zk, session, post, get } = await start({ hidesTree: true });
    await zk.contend('/a/x-lock-');
    const answers = [
      await get(),
      await get('/v1/node-locks'),
      await post('acquire'),
      await ask(url, 'DELETE', `/v1/sessions/${zk.session}`),
    ];
    expect(new Set(answers.map(outcome))).toEqual(new Set(['403 E_ACL']));
    expect((await ask(url, 'DELETE', `/v1/sessions/${session}`)).status).toBe(200);
  });
});

test('the client waits for a node lock, gives up without a trace, checks and releases', async () => {
  const { zk, queued } = await start();
  const client = lockClient({ endpoints: listeners.urls });
  const other = lockClient({ endpoints: listeners.urls });
  try {
    const holder = await zk.contend('/a/x-lock-');
    const leaving = new AbortController();
    const first = other.acquireNodeLock('/a', { signal: leaving.signal });
    const second = client.acquireNodeLock('/a');
    await queued(3);
    leaving.abort();
    await expect(first).rejects.toMatchObject({ code: 'E_ABORTED' });
    await queued(2);
    await zk.write({ op: 'delete', path: holder.path });
    const held = await second;
    expect(await client.checkNodeLock('/a', held.token)).toEqual({ valid: true, newest: held.token });
    expect(await held.release()).toBe(true);
    await queued(0);
  } finally {
    await Promise.all([client.close(), other.close()]);
  }
});
