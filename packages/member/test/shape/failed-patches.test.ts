import { raft } from '@quorate/raft';
import { describe, expect, test } from 'vitest';
import { collect, protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';
import { add, local, shop } from './shop.ts';

const pay = { type: 'set', path: 'orders.a.isPaid', value: true };
const paid = { total: 1, orders: { a: { isPaid: true } } };

/** The leader is a. Each member names the only order as `keys` says, which no comparison has found yet. */
async function diverged(core, keys: Record<string, string>, options = {}) {
  const state = shop({ total: 0, orders: {} }, options);
  const cluster = await new Deployed({ core: core(), state }, Object.keys(keys)).start();
  await cluster.send('a', add);
  await cluster.lead('a');
  await cluster.advance(5000);
  for (const [name, key] of Object.entries(keys)) {
    cluster.liveState(name).orders[key] = {};
    await cluster.world.run(cluster.get(name).snapshot());
  }
  return cluster;
}

const obstacles = ({ errors }: Deployed) => errors.flatMap((text) => /by itself, because (.*?)\./u.exec(text)?.[1] ?? []);
const unready = { code: 'E_NOT_READY', outcome: 'not-applied' };

describe.each(protocols)('over %s', (_, core) => {
  test.each([
    ['one follower', { a: 'a', b: 'b', c: 'a' }],
    ['two followers that differ', { a: 'a', b: 'b', c: 'c' }],
  ])('%s cannot apply a patch, report no success, and take a good state for good', async (__, keys) => {
    const cluster = await diverged(core, keys);
    const values = collect(cluster.get('b').watch((state) => state));
    await cluster.world.until(() => values.items.length > 0);
    await expect(cluster.send('b', pay)).rejects.toMatchObject({ code: 'E_STATE_MACHINE', outcome: 'unknown' });
    await cluster.advance(3000);
    expect(values.items.slice(1)).toEqual([paid]);
    cluster.crash('a');
    cluster.crash('b');
    await cluster.open('b');
    expect(await cluster.states()).toEqual(times(2, paid));
    expect(obstacles(cluster)).toEqual([]);
  });

  test('a quorum that agrees against the leader keeps its state, serves nothing, and leaves the choice to the operator', async () => {
    const cluster = await diverged(core, { a: 'a', b: 'b', c: 'b' });
    await cluster.send('a', pay);
    await cluster.advance(8000);
    expect(obstacles(cluster)).toEqual(times(2, expect.stringContaining('a quorum agrees')));
    const b = cluster.get('b');
    for (const call of [
      () => b.execute(add as never),
      () => b.snapshot(),
      () => b.read((state) => state),
      () => local(cluster, 'b'),
    ])
      await expect(cluster.world.run(call())).rejects.toMatchObject(unready);
    await expect(cluster.lead('b')).rejects.toThrow(/could not apply a patch/u);
    await expect(cluster.send('a', add)).rejects.toMatchObject(unready);
    await cluster.world.run(b.imposeState());
    expect(await cluster.states()).toEqual(times(3, { total: 1, orders: { b: {} } }));
    expect(await cluster.send('b', add)).toBe(2);
  });
});

test('no state is replaced while a missing voter may hold the same, nor by one that has failed too', async () => {
  const cluster = await diverged(raft, { a: 'a', b: 'b', c: 'c' });
  await cluster.close('c');
  await cluster.send('a', pay);
  await cluster.advance(3000);
  cluster.crash('a');
  await cluster.open('c');
  await cluster.advance(8000);
  expect([...new Set(obstacles(cluster))]).toEqual([
    expect.stringContaining('too few voters'),
    expect.stringContaining('no running member'),
  ]);
  await cluster.open('a');
  await cluster.advance(8000);
  expect(await cluster.states()).toEqual(times(3, paid));
});

test('a leader that has failed runs no mutation for others', async () => {
  const cluster = await diverged(raft, { a: 'a', b: 'b', c: 'a' }, { compareStates: false });
  await cluster.send('a', pay);
  await cluster.lead('b');
  await expect(cluster.send('a', add)).rejects.toMatchObject({ outcome: 'not-applied', message: /The leader reports/u });
  expect(cluster.errors).toEqual([expect.stringContaining('add it again')]);
});
