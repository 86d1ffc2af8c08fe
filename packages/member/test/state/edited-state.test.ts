import { describe, expect, test } from 'vitest';
import { initialNamed, machineNameOf } from '../../src/state/initial-state.ts';
import { Cluster, collect, counter } from '../fixtures/cluster.ts';

describe('the key order of existing data is found', () => {
  const long = 'x'.repeat(100);
  test('at every depth', () => {
    const before = JSON.stringify({ b: [{ d: 1, c: {} }, []], 'a"': null });
    expect(initialNamed(machineNameOf('s', before), 's', JSON.stringify({ 'a"': null, b: [{ c: {}, d: 1 }, []] }))).toBe(before);
  });

  test.each<[object, object]>([
    [
      { a: 1, b: 2 },
      { b: 1, a: 2 },
    ],
    [{ a: [1, 2] }, { a: [2, 1] }],
    [
      { long, a: 1 },
      { long, b: 1, a: 1 },
    ],
  ])('but not for another state (%#)', (before, now) => {
    expect(initialNamed(machineNameOf('s', JSON.stringify(before)), 's', JSON.stringify(now))).toBeUndefined();
  });
});

test('a member whose initial state has another key order keeps that of its data and its peers', async () => {
  const cluster = await new Cluster({ compareStatesEvery: 1 }).start();
  await cluster.execute('a', { add: 1 });
  cluster.crash('a');
  const member = await cluster.open('a', { state: { ...counter, initial: { other: 0, total: 0 } } });
  await cluster.execute('a', { add: 1 });
  expect(await cluster.world.run(member.read((state) => JSON.stringify(state)))).toBe('{"total":2,"other":0}');
  expect(cluster.errors).toEqual([]);
});

test('a member that was added takes the key order of the cluster', async () => {
  const cluster = await new Cluster({}, ['a']).start();
  await cluster.world.run(cluster.get('a').addMember({ peerUrls: ['memory://d'], learner: true }));
  const state = { ...counter, initial: { other: 0, total: 0 } };
  const member = await cluster.open('d', { state, existing: cluster.network.transport() });
  expect(await cluster.world.run(member.read((now) => Object.keys(now)))).toEqual(['total', 'other']);
});

test('an added field is refused with the advice to use upgrade', async () => {
  const cluster = await new Cluster({}, ['a']).start();
  cluster.crash('a');
  await expect(cluster.open('a', { state: { ...counter, initial: { ...counter.initial, more: 0 } } })).rejects.toThrow(
    /^E_SERVICE: .*state\.upgrade/u,
  );
});

test('reads and watchers see an upgrade without a further command', async () => {
  const cluster = await new Cluster().start();
  await cluster.execute('a', { add: 1 });
  const state = { ...counter, version: 2, upgrade: (old: { other: number }) => void (old.other += 10) };
  const restart = (name: string) => (cluster.crash(name), cluster.open(name, { state }));
  await restart('a');
  await restart('b');
  const values = collect(cluster.get('a').watch(({ other }) => other));
  await cluster.world.until(() => values.items.length > 0);
  await restart('c');
  await cluster.world.until(() => values.items.length > 1);
  const member = await restart('b');
  expect([values.items, await cluster.world.run(member.read(({ other }) => other))]).toEqual([[0, 10], 10]);
});

test('the error for a long initial state says that the order of its keys counts', async () => {
  const long = 'x'.repeat(100);
  const cluster = await new Cluster({ state: { ...counter, initial: { long, total: 0 } } }, ['a']).start();
  cluster.crash('a');
  await expect(cluster.open('a', { state: { ...counter, initial: { total: 0, long } } })).rejects.toThrow(
    /upgrade.*order of the keys/u,
  );
});
