import { memoryStorage } from '@quorate/storage-memory';
import { describe, expect, test } from 'vitest';
import { Cluster, collect, protocols, totals } from '../fixtures/cluster.ts';
import type { Counter } from '../fixtures/cluster.ts';

const names = ['a', 'b', 'c'];
const total = (state: Counter): number => state.total;
const refused = { code: 'E_CLUSTER_ID' };

describe.each(protocols)('with %s', (_name, core) => {
  test('a client refuses a cluster that has started again without its data', async () => {
    const cluster = await new Cluster({ core: core() }).start();
    // The client connects before the members have agreed on their history.
    const client = cluster.connect(names);
    const [values, events] = [collect(client.watch(total)), collect(client.events())];
    await cluster.execute(client, { add: 5 });
    await cluster.world.advance(2000);
    for (const name of names) cluster.wipe(name);
    await cluster.start();
    const other = cluster.connect(names);
    await cluster.execute(other, { add: 1 }, { add: 1 });
    await cluster.world.until(() => values.end !== undefined && events.end !== undefined);
    expect([values.items.at(-1), values.end, totals(events), events.end]).toMatchObject([5, refused, [5], refused]);
    await expect(cluster.world.run(client.execute({ add: 1 }))).rejects.toMatchObject({ ...refused, outcome: 'not-applied' });
    await expect(cluster.world.run(client.read(total, { consistency: 'local' }))).rejects.toMatchObject(refused);
    expect(await cluster.world.run(other.read(total))).toBe(2);
  });
});

test('a client stays with a cluster that has restarted with its data', async () => {
  const cluster = await new Cluster().start();
  const client = cluster.connect(names);
  const values = collect(client.watch(total));
  await cluster.execute(client, { add: 5 });
  for (const name of names) cluster.crash(name);
  await cluster.start();
  await cluster.roles();
  await cluster.execute(client, { add: 1 });
  await cluster.world.until(() => values.items.at(-1) === 6);
  expect(values.end).toBeUndefined();
});

test('an empty member that the client has never met serves it no read, and is not excluded for good', async () => {
  const cluster = await new Cluster().start();
  await cluster.execute('a', { add: 5 });
  await cluster.world.advance(1000);
  cluster.crash('b');
  const client = cluster.connect(['a', 'b']);
  expect(await cluster.world.run(client.read(total))).toBe(5);
  for (const name of ['a', 'c']) cluster.crash(name);
  await cluster.open('b', { storage: memoryStorage({ host: cluster.world.host() }) });
  const read = (): Promise<number> => cluster.world.run(client.read(total, { consistency: 'local' }));
  await expect(read()).rejects.toMatchObject({ code: 'E_UNAVAILABLE' });
  cluster.crash('b');
  for (const name of ['b', 'c']) await cluster.open(name);
  await cluster.roles();
  expect(await read()).toBe(5);
});

test('without a history, a client recognizes a member by its data directory', async () => {
  const cluster = new Cluster({}, ['a']);
  const forgetful = (): object => ({
    storage: Object.assign(memoryStorage({ host: cluster.world.host() }), { rememberHistory: undefined }),
  });
  await cluster.start(forgetful);
  const client = cluster.connect(['a']);
  await cluster.execute(client, { add: 5 });
  expect(cluster.get('a').status().history).toBeUndefined();
  cluster.crash('a');
  await cluster.start(forgetful);
  await expect(cluster.world.run(client.read(total))).rejects.toMatchObject(refused);
});
