import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { openNode } from '@quorate/server';
import { expect, onTestFinished, test, vi } from 'vitest';
import { sqliteClient, sqliteState } from '../../sqlite-state/src/state.mjs';
import { scratch } from '../sqlite-storage/example.ts';
import { blobs } from './blobs.ts';
import { ledgerCluster } from './ledger-cluster.ts';

test.each(['raft', 'multi-paxos', 'zab'])(
  'three members lose and repeat no row through an import, joins, kill -9 during writes, a backup and a restore: %s',
  async (protocol) => {
    const { folder, start, call, kill, leader, during, expectAllRows } = await ledgerCluster(protocol, 3);
    const all = [0, 1, 2];
    await during(async () => kill(await leader()));
    await during(async () => {
      await Promise.all(all.map(kill));
      await Promise.all(all.map((i) => start(i)));
    });
    for (const i of all) await expectAllRows(i);

    const backup = join(folder, 'backup');
    await call(2, 'backup', backup);
    await Promise.all(all.map(kill));
    await start(0, { backup, folder: join(folder, 'restored') });
    await expectAllRows(0);
  },
  240_000,
);

test('the groups of a node have a database each, which outlasts a restart and is deleted with its group', async () => {
  const folder = scratch();
  const [port] = await freePorts(1);
  const directory = join(folder, 'state');
  const open = () =>
    openNode({
      name: 'n1',
      members: { n1: `tcp://127.0.0.1:${port}` },
      directory: join(folder, 'log'),
      machines: { blobs: () => sqliteState(blobs, { directory }) },
    });
  const timeout = { timeoutMs: 30_000 };
  let node = await open();
  onTestFinished(() => node.close());
  for (const name of ['a', 'bb'])
    await sqliteClient(blobs, await node.createGroup(name, { machine: 'blobs', ...timeout })).execute(
      'add',
      name.length,
      timeout,
    );
  await node.close();
  node = await open();
  for (const name of ['a', 'bb']) {
    const group = sqliteClient(blobs, node.group(name, { machine: 'blobs' }));
    expect(await group.read('lengths', undefined, timeout)).toEqual([name.length]);
  }
  expect(readdirSync(directory)).toHaveLength(2);
  await node.dropGroup('a', timeout);
  await vi.waitFor(() => expect(readdirSync(directory)).toHaveLength(1), 30_000);
}, 120_000);
