import { raft } from '@quorate/raft';
import { describe, expect, test } from 'vitest';
import { defineState } from '../../src/index.ts';
import { protocols, times } from '../fixtures/cluster.ts';
import type { Deployed } from '../fixtures/deploys.ts';
import { functions, shop, started } from './shop.ts';

const look = ({ today }) => ['limit' in today, Object.keys(today), { ...today }, today.other ?? null];
const limit = ({ today }) => today.limit;
const newer = () =>
  defineState({
    name: 'shop',
    initial: { total: 0, today: { spent: 0, limit: 100 } },
    mutations: { ...functions, look, limit, repair: ({ today }) => ((today.limit = 100), today.limit) },
    queries: { look, limit },
  });
const refusal = { code: 'E_STATE_MACHINE', message: expect.stringContaining('state.today.limit = 100') };
const drop = { type: 'drop', path: 'today.limit' };
const ask = (cluster: Deployed, name: string, type: string) => cluster.world.run(cluster.get(name).read({ type }));

async function afterRollback(core = raft, names?: string[]): Promise<Deployed> {
  const cluster = await started(newer(), core, names);
  await cluster.deploy(shop({ total: 0, today: { spent: 0 } }));
  await cluster.send('a', { type: 'set', path: 'today', value: { spent: 0 } });
  await cluster.deploy(newer());
  return cluster;
}

describe.each(protocols)('over %s', (_, core) => {
  test('only a direct read of a field that older code has removed fails, until a mutation sets it', async () => {
    const cluster = await afterRollback(core);
    const client = cluster.connect(['b'], { state: newer() });
    await expect(cluster.send('b', { type: 'limit' })).rejects.toMatchObject({ ...refusal, outcome: 'not-applied' });
    for (const name of 'abc') await expect(ask(cluster, name, 'limit')).rejects.toMatchObject(refusal);
    await expect(cluster.world.run(client.read({ type: 'limit' }))).rejects.toMatchObject(refusal);

    const seen = [false, ['spent'], { spent: 0 }, null];
    expect([await cluster.send('b', { type: 'look' }), await ask(cluster, 'c', 'look')]).toEqual([seen, seen]);
    expect(await cluster.states()).toEqual(times(3, { total: 1, today: { spent: 0 } }));

    expect([await cluster.send('b', { type: 'repair' }), await ask(cluster, 'c', 'limit')]).toEqual([100, 100]);
    await cluster.world.run(client.close());
  });
});

test('a repaired field that the program then deletes is simply missing, also while the patches are in flight', async () => {
  const cluster = await afterRollback();
  const calls = [{ type: 'repair' }, drop, { type: 'limit' }].map((command) => cluster.get('a').execute(command));
  expect(await cluster.world.run(Promise.all(calls))).toEqual([100, true, undefined]);
  expect(await ask(cluster, 'b', 'limit')).toBeUndefined();
  await cluster.deploy(newer());
  expect([await cluster.send('a', { type: 'limit' }), await ask(cluster, 'c', 'limit')]).toEqual([undefined, undefined]);
});

test('a field that has survived a rollback may be deleted by the first mutation afterwards', async () => {
  const cluster = await started(newer(), raft, ['a']);
  await cluster.deploy(shop({ total: 0, today: { spent: 0 } }));
  await cluster.send('a', { type: 'add' });
  await cluster.deploy(newer());
  const calls = [drop, { type: 'limit' }].map((command) => cluster.get('a').execute(command));
  expect([await cluster.world.run(Promise.all(calls)), await ask(cluster, 'a', 'limit')]).toEqual([[true, undefined], undefined]);
});

test('the refusal survives a snapshot and a restart', async () => {
  const cluster = await afterRollback(raft, ['a']);
  await cluster.world.run(cluster.get('a').snapshot());
  await cluster.deploy(newer());
  await expect(ask(cluster, 'a', 'limit')).rejects.toMatchObject(refusal);
  await expect(cluster.send('a', { type: 'limit' })).rejects.toMatchObject(refusal);
});

test('a field that commands have removed after a rollback is lost too', async () => {
  const first = { name: 'shop', initial: { total: 0, today: { spent: 0 } } };
  const [commands, moved] = [defineState({ ...first, commands: functions }), defineState({ ...first, mutations: functions })];
  const cluster = await started(commands, raft, ['a']);
  for (const state of [moved, newer(), commands]) await cluster.deploy(state);
  await cluster.send('a', { type: 'set', path: 'today', value: { spent: 0 } });
  for (const state of [moved, newer()]) await cluster.deploy(state);
  await expect(cluster.send('a', { type: 'limit' })).rejects.toMatchObject(refusal);
});
