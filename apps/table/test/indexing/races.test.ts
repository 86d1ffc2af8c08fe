import { expect, test, vi } from 'vitest';
import { completeChange } from '../../src/indexing/complete-change.ts';
import { maxIndexSection } from '../../src/storage/keys.ts';
import { changeTable } from '../../src/tables/table-spaces.ts';
import { addIndex, allItems, errorOf, item, plainTable, removeIndex } from '../support/tables.ts';
import { isSettled, startTables } from '../support/virtual-cluster.ts';

const TableName = 'things';
const byColour = addIndex(TableName, 'byColour', { colour: 'S' });
const bySize = addIndex(TableName, 'bySize', { size: 'N' });

/** One node whose indexer is stopped, so that the test decides when an index is filled, and what happens between the steps. */
async function start(options = {}) {
  const { cluster, call, send, api } = await startTables({ nodes: { n1: {} }, options });
  await cluster.run(api().stop());
  await call('CreateTable', plainTable(TableName));
  const { catalog } = api();
  const context = { node: cluster.node('n1'), host: cluster.get('n1').context.host, catalog };
  const put = (pk: string, more = {}) => send('PutItem', { TableName, Item: item({ pk, sk: 0, ...more }) });
  const complete = async (replaced = {}): Promise<void> => {
    const batches = completeChange({ ...context, ...replaced }, await catalog.open(TableName, 'linearizable'));
    while ((await batches.next()).done !== true);
  };
  return {
    cluster,
    context,
    send,
    put,
    complete,
    /** Runs `meanwhile` once the index is filled, before that is recorded in the definition. */
    completeAfter: (meanwhile: () => Promise<unknown>) =>
      complete({ catalog: { open: (...given) => meanwhile().then(() => catalog.open(...given)) } }),
    /** Returns an attribute of each entry, or the error. */
    scan: (IndexName: string, name = 'pk') =>
      allItems(send, 'Scan', { TableName, IndexName }).then(
        (items) => items.map((one) => String(one[name].S)).toSorted(),
        ({ message }) => message,
      ),
  };
}

test('a backfill does not continue from where that of an earlier index has ended', async () => {
  const { cluster, context, send, put, complete, scan } = await start();
  const story = async () => {
    await put('a', { colour: 'red', size: 1 });
    await send('UpdateTable', byColour);
    // The node fails after the index has become active, before it deletes the progress.
    const transact = async (steps) => {
      if (Array.isArray(await scan('byColour'))) throw new Error('crashed');
      return context.node.transact(steps);
    };
    await expect(complete({ node: { transact } })).rejects.toThrow('crashed');
    await send('UpdateTable', bySize);
    await complete();
    return scan('bySize');
  };
  expect(await cluster.run(story())).toEqual(['a']);
});

test.each(['the same table', 'a new table of the same name'])(
  'a node that is late with one index does not activate the next one of %s',
  async (where) => {
    const { cluster, send, put, complete, completeAfter, scan } = await start();
    const story = async () => {
      await send('UpdateTable', byColour);
      const late = completeAfter(async () => {
        if (where === 'the same table') await complete();
        else await send('DeleteTable', { TableName }).then(() => send('CreateTable', plainTable(TableName)));
        await put('a', { size: 1 });
        await send('UpdateTable', bySize);
      });
      // Its last step fails if the table is gone.
      await errorOf(late);
      const early = await scan('bySize');
      await complete();
      return [early, await scan('bySize')];
    };
    expect(await cluster.run(story())).toEqual([expect.stringContaining('backfilling'), ['a']]);
  },
);

test('writes that were planned before an index, and reach any partition after its backfill, are in it', async () => {
  const { cluster, context, send, put, completeAfter, scan } = await start({ partitionBytes: 2048 });
  const keys = 'abcdefghijkl'.split('');
  await cluster.run(Promise.all(keys.map((pk) => put(pk, { note: 'x'.repeat(200) }))));
  await cluster.until(() => isSettled(cluster));
  expect(cluster.get('n1').context.directory.groups.size).toBeGreaterThan(2);
  const transact = context.node.transact.bind(context.node);
  const held: (() => void)[] = [];
  const spy = vi.spyOn(context.node, 'transact');
  spy.mockImplementation((...given) => new Promise((resolve) => void held.push(() => resolve(transact(...given)))));
  const writes = Promise.all(keys.map((pk) => put(pk, { colour: 'red' })));
  await cluster.until(() => held.length === keys.length);
  spy.mockRestore();
  await cluster.run(send('UpdateTable', byColour));
  const releaseAll = () => {
    for (const release of held) release();
    return writes;
  };
  await cluster.run(completeAfter(releaseAll));
  expect(await cluster.run(scan('byColour'))).toEqual(keys);
});

test('items that are written between the scan and the commit of a backfill have their new entries, and the others theirs', async () => {
  const { cluster, context, send, put, complete, scan } = await start();
  const keys = 'abcd'.split('');
  const story = async () => {
    for (const pk of keys) await put(pk, { colour: 'red' });
    await send('UpdateTable', byColour);
    const [, second, third] = (await allItems(send, 'Scan', { TableName })).map(({ pk }) => pk.S);
    let writes;
    const transact = async (steps) => {
      await (writes ??= Promise.all([put(second, { colour: 'blue' }), put(third, { colour: 'red' })]));
      return context.node.transact(steps);
    };
    await complete({ node: { transact } });
    return [await scan('byColour'), await scan('byColour', 'colour')];
  };
  expect(await cluster.run(story())).toEqual([keys, ['blue', 'red', 'red', 'red']]);
});

test('after hundreds of changes, a new index does not share its keys with an old one', async () => {
  const { cluster, context, send, put, complete, scan } = await start();
  const story = async () => {
    await put('a', { colour: 'red', size: 1 });
    await send('UpdateTable', byColour).then(() => complete());
    await changeTable(context, TableName, (current) => ({ ...current, lastSection: maxIndexSection }));
    await send('UpdateTable', bySize).then(() => complete());
    await send('UpdateTable', removeIndex(TableName, 'bySize')).then(() => complete());
    return scan('byColour');
  };
  expect(await cluster.run(story())).toEqual(['a']);
});
