import { expect, test } from 'vitest';
import { account, all, isSettled, keyAt, startBank } from './support/cluster.ts';

test('a node that is cut off answers only the reads that allow stale results', async () => {
  const { cluster, at } = await startBank(1);
  const [node, accounts] = [cluster.node('n3'), await at('n3')];
  await cluster.run(accounts.read(keyAt(0)));
  cluster.isolate('n3');
  await cluster.advance(3000);
  const reads = (options) => [
    accounts.read(keyAt(0), options),
    all(accounts.scan(options)),
    all(accounts.scan({ ...options, reverse: true })),
    node.openSpace('accounts', { ...options, records: 'account' }),
  ];
  const brief = { timeoutMs: 200 };
  const strict = [...reads(brief), node.readTogether([accounts.key(keyAt(0))], brief), node.listSpaces(brief)];
  expect((await cluster.run(Promise.allSettled(strict))).map(({ reason }) => reason?.outcome)).toEqual(
    strict.map(() => 'not-applied'),
  );
  expect((await cluster.run(Promise.all(reads({ consistency: 'local' }))))[0].record).toBe(100);
});

test('a conditional drop spares a space that was replaced or updated, and only force skips its transactions', async () => {
  const { cluster, node, accounts } = await startBank(1, { nodes: { n1: {} } });
  const drop = (options) => cluster.run(node.dropSpace('accounts', options));
  const first = accounts.info();
  await drop();
  const next = await cluster.run(node.createSpace('accounts', { records: 'account' }));
  const second = next.info();
  await expect(drop({ ifUnchanged: first })).rejects.toMatchObject({ code: 'E_CONFLICT' });
  await cluster.run(next.update({ settings: 1 }));
  await expect(drop({ ifUnchanged: second })).rejects.toMatchObject({ code: 'E_CONFLICT' });
  const other = await cluster.run(node.createSpace('other', { records: 'account' }));
  const { client } = cluster.get('n1').shards;
  const submit = client.submit.bind(client);
  client.submit = (group, command, ...rest) =>
    (command.do === 'commit' && group !== second.id) || submit(group, command, ...rest);
  await cluster.run(node.transact([next.step('a', 1), other.step('a', 1)]));
  await expect(drop({ timeoutMs: 500 })).rejects.toMatchObject({ code: 'E_TIMEOUT' });
  await drop({ force: true });
});

test.each([
  ['keep the version of a node that is down', 1],
  ['go on without a node that is known to have the version', 2],
])('splits %s', async (_case, installed) => {
  const having = (version: number) => ({ records: { account: { ...account, version } } });
  const { cluster, node, accounts } = await startBank(1, { nodes: { n1: having(2), n2: having(2), n3: having(installed) } });
  await cluster.close('n3');
  await cluster.run(node.transact(Array.from({ length: 6 }, (_, i) => accounts.step(keyAt(i), 1))));
  await cluster.until(() => isSettled(cluster));
  expect([...cluster.get('n1').shards.partitions.running.values()].map(({ machine }) => machine.activeVersion)).toEqual([
    installed,
    installed,
  ]);
});

test('the id of a transaction rises across a restart of its router, so that no old fence stops it', async () => {
  const { cluster, at } = await startBank(6, { nodes: { n1: {} } });
  const { shards, context } = cluster.get('n1');
  const id = { router: context.self, incarnation: context.incarnation, counter: 1e9 };
  await cluster.run(new Promise((resolve) => shards.client.submit(1, { do: 'ask', id }, Infinity, resolve)));
  cluster.crash('n1');
  const { node } = await cluster.restart('n1');
  const accounts = await at('n1');
  expect(await cluster.run(node.transact([accounts.step(keyAt(0), -1), accounts.step(keyAt(5), 1)]))).toEqual([99, 101]);
});
