import { expect, test } from 'vitest';
import { allItems, indexedTable, item, plainTable } from './support/tables.ts';
import { isSettled, startTables } from './support/virtual-cluster.ts';

const TableName = 'indexed';
const enable = { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: 'until' } };

test(
  'the leaders of all partitions delete expired items with their index entries, and no others',
  { tags: 'large' },
  async () => {
    const { cluster, call, api } = await startTables({ options: { partitionBytes: 4096 } });
    await call('CreateTable', indexedTable());
    const now = Math.floor(cluster.get('n1').context.host.wallMs() / 1000);
    const kept = { later: now + 3600, text: String(now), ancient: now - 6 * 366 * 86_400, milliseconds: now * 1000 };
    const times = { ...kept, ...Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`due${i}`, now - i])) };
    for (const [pk, until] of Object.entries(times))
      await call('PutItem', { TableName, Item: item({ pk, sk: 0, owner: 'ann', until }) });
    await cluster.until(() => isSettled(cluster));
    const keys = async (more) => (await allItems(call, 'Scan', { TableName, ...more })).map(({ pk }) => String(pk.S)).toSorted();
    await cluster.advance(11_000);
    expect(await keys({})).toHaveLength(24);
    await call('UpdateTimeToLive', enable);
    await cluster.advance(11_000);
    for (const more of [{}, { IndexName: 'owners' }]) expect(await keys(more)).toEqual(Object.keys(kept).toSorted());
    expect(['n1', 'n2', 'n3'].reduce((sum, name) => sum + api(name).expiredItems, 0)).toBe(20);
  },
);

test('an item whose time is extended after it was found expired stays', async () => {
  const { cluster, call, send, api } = await startTables({ nodes: { n1: {} } });
  await call('CreateTable', plainTable(TableName));
  await call('UpdateTimeToLive', enable);
  const now = Math.floor(cluster.get('n1').context.host.wallMs() / 1000);
  const put = (until: number) => send('PutItem', { TableName, Item: item({ pk: 'a', sk: 0, until }) });
  await cluster.run(put(now - 1));
  const node = cluster.node('n1');
  const transact = node.transact.bind(node);
  let deletion;
  node.transact = (...given) => {
    node.transact = transact;
    return (deletion = put(now + 3600).then(() => transact(...given)));
  };
  await cluster.until(() => deletion !== undefined);
  await expect(cluster.run(deletion)).rejects.toMatchObject({ code: 'E_REFUSED' });
  expect([(await call('Scan', { TableName })).Count, api().expiredItems]).toEqual([1, 0]);
});

test('a token holds for ten minutes, and is then deleted', async () => {
  const { cluster, call, api } = await startTables({ nodes: { n1: {} } });
  await call('CreateTable', plainTable(TableName));
  const Key = item({ pk: 'a', sk: 0 });
  const Update = { TableName, Key, UpdateExpression: 'ADD n :n', ExpressionAttributeValues: item({ ':n': 1 }) };
  const { host } = cluster.get('n1').context;
  const { space } = await api().catalog.open(TableName, 'local');
  const wallMs = host.wallMs.bind(host);
  const after = async (minutes: number) => {
    host.wallMs = () => wallMs() + minutes * 60_000;
    await cluster.advance(11_000);
    const [{ records }] = await cluster.run(space.partitions());
    await call('TransactWriteItems', { TransactItems: [{ Update }], ClientRequestToken: 't' });
    return `${records} records, n = ${(await call('GetItem', { TableName, Key })).Item.n.N}`;
  };
  expect([await after(0), await after(9.7), await after(11)]).toEqual([
    '0 records, n = 1',
    '2 records, n = 1',
    '1 records, n = 2',
  ]);
});
