import { raft } from '@quorate/raft';
import { describe, expect, test } from 'vitest';
import { defineState } from '../../src/index.ts';
import { collect, protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';
import { add, functions, local, long, shop, started } from './shop.ts';

const first = { ...long, total: 0, users: { admin: {} } };
const second = { ...first, users: { admin: {}, guest: { visits: 3 } }, limit: 5 };

describe.each(protocols)('over %s', (_, core) => {
  test('new fields appear in a rolling deploy, and keep their values through a rollback and a changed default', async () => {
    const cluster = await started(shop(first), core);
    await cluster.lead('a');
    await cluster.send('a', { type: 'drop', path: 'users.admin' });
    await cluster.deploy(shop(second), ['b']);
    const expected = { ...long, total: 1, users: { guest: { visits: 3 } }, limit: 5 };
    expect([await local(cluster, 'a'), await local(cluster, 'b')]).toEqual([{ ...long, total: 1, users: {} }, expected]);
    await cluster.lead('b');
    expect(await cluster.send('a', { type: 'add', path: 'limit' })).toBe(6);
    await cluster.send('a', { type: 'drop', path: 'users.guest' });
    await cluster.world.run(cluster.get('c').snapshot());
    await cluster.deploy(shop(first), ['b']);
    await cluster.deploy(shop({ ...second, total: 9, limit: 1 }));
    expect(await cluster.states()).toEqual(times(3, { ...long, total: 1, users: {}, limit: 6 }));
    expect([cluster.errors, cluster.warnings]).toEqual([[], []]);
  });

  test('founders with different initial states get the same one without a mutation', async () => {
    const cluster = await new Deployed({ core: core() }).start((name) => ({ state: shop({ ...long, total: 0, founder: name }) }));
    const [leader, follower] = await cluster.roles();
    await cluster.advance(3000);
    await cluster.send(follower, add);
    await cluster.world.run(cluster.get(leader).snapshot());
    await cluster.deploy(shop({ total: 0 }));
    expect(await cluster.states()).toEqual(times(3, { ...long, total: 1, founder: leader }));
    expect(cluster.errors).toEqual([]);
  });

  test('data of commands needs one start with mutations and its own initial, after which any initial may join', async () => {
    const cluster = await started(defineState({ name: 'shop', initial: first, commands: functions }), core, ['a'], {
      allowJoin: true,
    });
    cluster.crash('a');
    const early = async () => cluster.world.run((await cluster.open('a', { state: shop(second) })).ready());
    await expect(early().catch((error) => Promise.reject(new Error(cluster.errors.pop() ?? error.message)))).rejects.toThrow(
      /Start all members once/u,
    );
    cluster.crash('a');
    await cluster.world.run((await cluster.open('a', { state: shop(first) })).ready());
    await cluster.deploy(shop(second));
    const join = { join: ['memory://a'], members: { d: 'memory://d' }, joinTransport: cluster.network.transport() };
    await cluster.world.run((await cluster.open('d', { state: shop({ other: true }), ...join })).ready());
    expect(await cluster.states()).toEqual([
      { ...second, total: 1 },
      { ...second, total: 1, other: true },
    ]);
  });
});

test.each([
  ['short', { total: 0 }],
  ['long', { ...long, total: 0 }],
])('a lone member with a %s initial state takes an edit after a crash', async (_, initial) => {
  const cluster = await started(shop(initial), raft, ['a']);
  cluster.crash('a');
  await cluster.open('a', { state: shop({ ...initial, total: 7, tags: ['new'] }) });
  await cluster.send('a', { type: 'copy', from: 'tags', to: 'copied' });
  cluster.crash('a');
  await cluster.open('a', { state: shop({}) });
  expect(await cluster.states()).toEqual([{ ...initial, total: 1, tags: ['new'], copied: ['new'] }]);
});

test('the first mutation has the ordinal 1, and no snapshot is taken', async () => {
  const cluster = await started(shop(first));
  await cluster.advance(3000);
  expect(cluster.get('a').status()).toMatchObject({ ordinal: 1, counters: { snapshotsTaken: 0 } });
});

test('local reads, queries and watches see a new field without a quorum', async () => {
  const cluster = await started(shop(first));
  await cluster.advance(3000);
  await cluster.deploy(shop(second), ['a']);
  await cluster.lead('b');
  cluster.isolate('a');
  const member = cluster.get('a');
  const values = collect(member.watch((state) => state.limit, { consistency: 'local' }));
  expect(await cluster.world.run(member.read({ type: 'all' }, { consistency: 'local' }))).toEqual({ ...second, total: 1 });
  await cluster.world.until(() => values.items.length > 0);
  expect(values.items).toEqual([5]);
});

test('a default goes only where its parent is an object, and fills one that a mutation has made', async () => {
  const cluster = await started(shop({ total: 0, gone: {}, unset: {} }), raft, ['a']);
  await cluster.send('a', { type: 'drop', path: 'gone' });
  await cluster.send('a', { type: 'set', path: 'unset', value: null });
  await cluster.send('a', { type: 'set', path: 'made', value: { a: 1 } });
  await cluster.deploy(shop({ total: 0, gone: { a: 0 }, unset: { a: 0 }, made: { a: 0, constructor: 0 } }));
  expect(await cluster.states()).toEqual([{ total: 1, unset: null, made: { a: 1, constructor: 0 } }]);
});

test('a state that is a list may be edited too', async () => {
  const cluster = await new Deployed({ state: shop([0]) }, ['a']).start();
  await cluster.send('a', { type: 'add', path: '0' });
  await cluster.deploy(shop([5, 6]));
  expect(await cluster.states()).toEqual([[1]]);
  await cluster.close('a');
  await expect(cluster.open('a', { state: shop({}) })).rejects.toThrow(/^E_SERVICE.*between a list and an object/u);
});

test('an edit counts in full until the first mutation, also after a snapshot', async () => {
  const cluster = await new Deployed({ state: shop(first) }, ['a']).start();
  await cluster.states();
  await cluster.world.run(cluster.get('a').snapshot());
  await cluster.deploy(shop({ total: 4 }));
  expect([await cluster.send('a', add), await cluster.states()]).toEqual([5, [{ total: 5 }]]);
});

test('an initial state that exceeds a command works, and may be edited', async () => {
  const large = { total: 0, text: 'x'.repeat(20_000) };
  const cluster = await started(shop(large), raft, undefined, { limits: { commandBytes: 10_000 } });
  await cluster.deploy(shop({ ...large, limit: 5 }));
  expect(await cluster.states()).toEqual(times(3, { ...large, total: 1, limit: 5 }));
  await cluster.deploy(shop({ ...large, more: large.text }));
  await expect(cluster.send('a', add)).rejects.toMatchObject({ outcome: 'not-applied', message: /Undo the edit/u });
  await cluster.deploy(shop(large));
  expect(await cluster.send('a', add)).toBe(2);
});

test.each([
  [{}, [], {}],
  [long, [], {}],
  [{}, 0, ''],
])('calls are refused until a version converts a value whose kind was edited (%#)', async (more, before, after) => {
  const cluster = await started(shop({ total: 0, ...more, box: { orders: before } }), raft, ['a']);
  const edited = { total: 0, ...more, box: { orders: after } };
  await cluster.deploy(shop(edited));
  const refusal = {
    code: 'E_VERSION',
    message: expect.stringMatching(/state\.box\.orders .* in initial, but .* initialVersion/u),
  };
  for (const call of [() => cluster.send('a', add), () => cluster.states()]) await expect(call()).rejects.toMatchObject(refusal);
  await cluster.deploy(shop(edited, { version: 2, initialVersion: 2, upgrade: ({ box }) => void (box.orders = after) }));
  expect(await cluster.states()).toEqual([{ ...edited, total: 1 }]);
});

test('a value whose kind a mutation has changed survives an edit of another field', async () => {
  const cluster = await started(shop({ total: 0, owner: false }), raft, ['a']);
  await cluster.send('a', { type: 'set', path: 'owner', value: { name: 'ann' } });
  await cluster.deploy(shop({ total: 0, owner: false, limit: 5 }));
  expect(await cluster.states()).toEqual([{ total: 1, owner: { name: 'ann' }, limit: 5 }]);
});

test('a program with commands cannot join with another initial state', async () => {
  const cluster = await started(shop(first), raft, ['a'], { allowJoin: true });
  const state = defineState({ name: 'shop', initial: second, commands: functions });
  const join = { join: ['memory://a'], members: { d: 'memory://d' }, joinTransport: cluster.network.transport() };
  await expect(cluster.open('d', { state, ...join })).rejects.toThrow(/E_SERVICE/u);
  expect(cluster.get('a').status().config.members).toHaveLength(1);
});

test('code with a new field runs no logged command, even if the name has the first initial', async () => {
  const cluster = await started(defineState({ name: 'shop', initial: { total: 0 }, commands: functions }), raft, ['a']);
  await cluster.advance(1000);
  cluster.crash('a');
  await expect(cluster.open('a', { state: shop({ total: 0, limit: 5 }) })).rejects.toThrow(
    /^E_SERVICE.*is a command from before/u,
  );
  await cluster.open('a', { state: shop({ total: 3 }) });
  await cluster.deploy(shop({ total: 0, limit: 5 }));
  expect(await cluster.states()).toEqual([{ total: 1, limit: 5 }]);
});
