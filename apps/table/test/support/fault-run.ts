import { expect } from 'vitest';
import { createRandomSource } from '../../../../packages/simulator/src/index.ts';
import { allItems, indexedTable, item, plainTable } from './tables.ts';
import { isSettled, startTables } from './virtual-cluster.ts';

export const names = ['n1', 'n2', 'n3', 'n4'];
const accounts = Array.from({ length: 12 }, (_, i) => ({
  TableName: i % 3 === 0 ? 'plain' : 'indexed',
  Key: item({ pk: `a${i}`, sk: 0 }),
}));
const repeatable = new Set([
  'InternalServerError',
  'ServiceUnavailable',
  'ThrottlingException',
  'TransactionConflictException',
  'TransactionConflict',
  'lost',
]);

/** Runs one seed, and fails unless the invariants hold and the run has made transfers and splits. */
export async function expectCleanRun(core, seed: number) {
  const { broken, transfers, partitions } = await runWithFaults({ core, seed });
  expect(broken).toEqual([]);
  expect(transfers).toBeGreaterThan(5);
  expect(partitions).toBeGreaterThan(2);
}

/**
 * Runs clients against four nodes in virtual time while tables split, nodes lose power and the network is partitioned. Clients repeat their
 * transfers as the SDKs do, and also lose answers. Resolves with the broken invariants. `tamper` changes the steps of every transaction.
 */
export async function runWithFaults({ core, seed, tamper, rounds }) {
  const random = createRandomSource(seed).stream(1);
  const pick = (list) => list[Math.floor(random() * list.length)];
  const nodes = Object.fromEntries(names.map((name) => [name, {}]));
  const { cluster, send, call } = await startTables({ core, seed, nodes, options: { partitionBytes: 6000, snapshotCount: 50 } });
  for (const table of [plainTable(), indexedTable()]) await call('CreateTable', table);
  const run = { random, pick, isOver: false, broken: new Set<string>(), receipts: new Map<string, object>(), calls: new Set() };
  const request = requestsTo({ cluster, send }, run, tamper);
  const clients = Promise.all(
    [transfers, transfers, transfers, audits, churn, churn].map((client, i) => client(run, request, i)),
  );
  await Promise.race([clients, injectFaults(cluster, run, rounds)]);
  run.isOver = true;
  await cluster.run(clients);
  // A global index is read from a local replica, so that must have caught up, and every transaction must have ended.
  await cluster.advance(5000);
  await cluster.until(() => isSettled(cluster));
  await checkEnd(call, run);
  const partitions = (await cluster.run(cluster.node('n1').listGroups())).length;
  await cluster.run(Promise.all(names.map((name) => cluster.node(name).close())));
  return { broken: [...run.broken], transfers: run.receipts.size, partitions };
}

/** Returns a function that sends a request to any node. It fails with `lost` if that node crashes. `tamper` may be asynchronous. */
export function requestsTo({ cluster, send }, run, tamper) {
  const { random, pick } = run;
  const tampered = new WeakSet();
  return (operation, json) =>
    new Promise((resolve, reject) => {
      const { name, node, context } = pick([...cluster.running.values()]);
      if (tamper !== undefined && !tampered.has(node)) {
        const transact = node.transact.bind(node);
        tampered.add(
          Object.assign(node, {
            transact: (steps, options) => Promise.resolve(tamper(steps, name)).then((changed) => transact(changed, options)),
          }),
        );
      }
      const pending = { name, reject };
      run.calls.add(pending);
      const answer = async () => {
        await new Promise((wake) => context.host.at(context.host.monotonicMs() + 100 * random(), wake));
        return send(operation, json, name).finally(() => run.calls.delete(pending));
      };
      answer().then(resolve, reject);
    });
}

export async function injectFaults(cluster, { random, pick, calls }, rounds = 4) {
  for (let round = 0; round < rounds; round++) {
    await cluster.advance(300 + 700 * random());
    const fault = pick(['crash', 'crash', 'crash two', 'isolate', 'mute']);
    const victims = [...new Set(fault === 'crash two' ? [pick(names), pick(names)] : [pick(names)])];
    const isCrash = fault.startsWith('crash');
    for (const name of victims) cluster[isCrash ? 'crash' : fault](name);
    loseCalls(cluster, calls);
    await cluster.advance(100 + 2500 * random());
    cluster.isolate();
    for (const name of isCrash ? victims : []) await cluster.restart(name);
  }
}

export function loseCalls(cluster, calls) {
  for (const pending of calls) if (!cluster.running.has(pending.name) && calls.delete(pending)) pending.reject({ type: 'lost' });
}

/** Resolves with undefined if the call may be repeated. */
export const attempt = (call) =>
  call.catch((error) => {
    if (!repeatable.has(error.fields?.CancellationReasons?.[0].Code ?? error.type)) throw error;
  });

async function transfers(run, request, client) {
  const { random, pick, receipts } = run;
  for (let n = 0; !run.isOver; n++) {
    const token = `t${client}/${n}`;
    const from = pick(accounts);
    const to = pick(accounts.filter((one) => one !== from));
    const add = (target, amount) => ({
      Update: {
        ...target,
        UpdateExpression: 'ADD #r :n SET #o = :o',
        ExpressionAttributeNames: { '#r': 'rank', '#o': 'owner' },
        ExpressionAttributeValues: item({ ':n': amount, ':o': `o${n % 5}` }),
      },
    });
    const receipt = { TableName: pick(['plain', 'indexed']), Key: item({ pk: token, sk: 0 }) };
    const json = { TransactItems: [add(from, -1), add(to, 1), add(receipt, 1)], ClientRequestToken: token };
    for (let isDone = false; !isDone;)
      isDone = (await attempt(request('TransactWriteItems', json))) !== undefined && random() < 0.8;
    receipts.set(token, { from, to });
  }
}

async function audits(run, request) {
  while (!run.isOver) {
    const answer = await attempt(request('TransactGetItems', { TransactItems: accounts.map((Get) => ({ Get })) }));
    if (answer?.Responses.reduce((sum, { Item }) => sum + Number(Item?.rank.N ?? 0), 0)) run.broken.add('audit');
  }
}

/** Moves a few items through the indexes, so that writes at different nodes compete. Ranks do not recur, so a stray entry stays. */
async function churn(run, request) {
  const { pick } = run;
  while (!run.isOver) {
    const Key = item({ pk: 'churn', sk: pick([1, 2]) });
    const Item = {
      ...Key,
      ...item({ owner: pick(['x', 'y', 'z']), rank: Math.floor(1e9 * run.random()), note: pick(['m', 'n']) }),
    };
    const remove = { Key, UpdateExpression: 'REMOVE #a', ExpressionAttributeNames: { '#a': pick(['owner', 'rank']) } };
    const write = () =>
      pick([
        ['PutItem', { Item }],
        ['PutItem', { Item }],
        ['DeleteItem', { Key }],
        ['UpdateItem', remove],
      ]);
    await Promise.all(
      [write(), write()].map(([operation, json]) => attempt(request(operation, { TableName: 'indexed', ...json }))),
    );
  }
}

async function checkEnd(call, { broken, receipts }) {
  const scan = (TableName, more) => allItems(call, 'Scan', { TableName, ...more });
  const [plain, indexed] = [await scan('plain', { ConsistentRead: true }), await scan('indexed', { ConsistentRead: true })];
  const ranks = new Map([...plain, ...indexed].map(({ pk, rank }) => [pk.S, Number(rank?.N)]));
  const balances = new Map(accounts.map(({ Key }) => [Key.pk.S, 0]));
  for (const [token, { from, to }] of receipts) {
    if (ranks.get(token) !== 1) broken.add('exactly once');
    balances.set(from.Key.pk.S, balances.get(from.Key.pk.S) - 1).set(to.Key.pk.S, balances.get(to.Key.pk.S) + 1);
  }
  for (const [name, balance] of balances) if ((ranks.get(name) ?? 0) !== balance) broken.add('balances');
  const text = (items, shown) =>
    items
      .map((one) => JSON.stringify(shown.map((name) => one[name])))
      .toSorted()
      .join();
  for (const [IndexName, keys, more] of [
    ['byOwner', ['owner', 'rank'], ['note']],
    ['owners', ['owner'], []],
    ['byRank', ['rank'], ['note']],
  ] as const) {
    const shown = ['pk', 'sk', ...keys, ...more];
    const implied = indexed.filter((one) => keys.every((name) => name in one));
    if (text(await scan('indexed', { IndexName }), shown) !== text(implied, shown)) broken.add('indexes');
  }
}
