import { describe, expect, test } from 'vitest';
import { noteFigure, paths, protocols } from '../matrix.ts';
import { type Item, itemsOf, range, useSdk } from './aws-sdk.ts';
import { accounts, Bank, bankTable, type Observations, openingBalance, TableName } from './bank.ts';
import { type TableNodes, useTableNodes } from './table-nodes.ts';

const patience = { timeout: 60_000 };

/** Kills each node in turn. Transfers and audits must go on without it, and the table must split before the next one's turn. */
async function killEachNode(nodes: TableNodes, { acknowledged, totals }: Observations): Promise<void> {
  const countPartitions = async () => (await nodes.partitions(TableName)).length;
  const untilProgress = async () => {
    const [transfers, audits] = [acknowledged.length, totals.length];
    await expect.poll(() => acknowledged.length, patience).toBeGreaterThan(transfers + 30);
    await expect.poll(() => totals.length, patience).toBeGreaterThan(audits + 1);
  };
  await expect.poll(countPartitions, patience).toBeGreaterThan(2);
  for (const node of nodes.cluster().nodes) {
    const before = await countPartitions();
    expect(await node.end('SIGKILL'), node.process.lastWords()).toBe('SIGKILL');
    await untilProgress();
    await node.restart();
    await untilProgress();
    await expect.poll(countPartitions, patience).toBeGreaterThan(before);
  }
}

/** The table must hold one record for each acknowledged transfer, none for a refused one, and the balances that follow from them. */
function expectExactlyOnce(items: readonly Item[], { acknowledged, uncertain }: Observations): void {
  const column = (kind: string, name: string) =>
    Object.fromEntries(items.filter((item) => item['kind'] === kind).map((item) => [String(item['id']), item[name]]));
  const applied = column('transfer', 'applied');
  const transfers = [...acknowledged, ...uncertain.filter(({ id }) => id in applied)];
  expect(applied).toEqual(Object.fromEntries(transfers.map(({ id }) => [id, 1])));
  const balances = Object.fromEntries(accounts.map((id) => [id, openingBalance]));
  for (const { payer, payee, amount } of transfers) {
    balances[payer] -= amount;
    balances[payee] += amount;
  }
  expect(column('account', 'amount')).toEqual(balances);
  expect(Math.min(...Object.values(balances))).toBeGreaterThanOrEqual(0);
}

describe.each(protocols)('%s', (protocol) => {
  const nodes = useTableNodes(protocol);
  const { connect, documentPackage } = useSdk(paths.awsSdk, nodes);
  const scan = async (position: number, input: object) => {
    const client = connect(nodes.url(position)).documents;
    const items = await itemsOf(documentPackage.paginateScan({ client }, { TableName, ...input }));
    return items.toSorted((a, b) => String(a['id']).localeCompare(String(b['id'])));
  };

  test(
    'transfers lose and double nothing while the table splits and each node is killed',
    { timeout: 300_000 },
    async ({ task }) => {
      const { client, documents } = connect(nodes.url(0));
      await client.createTable(bankTable);
      for (const id of accounts) await documents.put({ TableName, Item: { id, kind: 'account', amount: openingBalance } });
      const bank = new Bank(range(3).map((position) => connect(nodes.url(position), { maxAttempts: 1 }).documents));
      const { seen } = bank;
      await Promise.all([bank.run(6), killEachNode(nodes, seen).then(() => bank.close())]).finally(() => bank.close());

      expect(new Set(seen.totals)).toEqual(new Set([accounts.length * openingBalance]));
      expect(seen.repeated).toBeGreaterThan(0);
      const items = await scan(0, { ConsistentRead: true });
      expectExactlyOnce(items, seen);
      for (const position of range(3)) await expect.poll(() => scan(position, { IndexName: 'by-amount' })).toEqual(items);
      const counts = `${seen.acknowledged.length} transfers, ${seen.refused} refused, ${seen.totals.length} audits`;
      const times = `longest pause ${Math.round(seen.longestPauseMs)} ms, slowest transfer ${Math.round(seen.slowestMs)} ms`;
      noteFigure({ task }, `${counts}, ${(await nodes.partitions(TableName)).length} partitions; ${times}`);
    },
  );
});
