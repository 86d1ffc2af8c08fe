import { memorySharedStorage } from '@quorate/storage-memory';
import { expect, test } from 'vitest';
import { webHost } from '../../../host/src/index.ts';
import { runCoroutine, StoppedNodes } from '../../src/internal.ts';
import { TestCluster } from '../support/cluster.ts';
import { backUp, notes, write } from './notes.ts';

/** Only n1 has the group. It is stopped and given another history, while all its other ids stay those of the cluster. */
async function setUp() {
  const cluster = await TestCluster.start({ nodes: { n1: { region: 'apart' }, n2: {}, n3: {} }, machines: { notes } });
  await cluster.run(cluster.node('n1').createGroup('g', { machine: 'notes', placement: { replicas: 1, regions: ['apart'] } }));
  await write(cluster, 'n1', 'a');
  const statuses = () => [...cluster.running.values()].map(({ context }) => context.directoryReplica.status());
  await cluster.until(() => statuses().every(({ identity }) => identity?.history !== undefined));
  const { storage } = cluster.get('n1').context.options;
  await cluster.run(new Promise((resolve) => storage.rememberHistory('0123abcd', true, resolve)));
  cluster.crash('n1');
  return cluster;
}

test('a salvage refuses survivors of different histories, and takes those of one', async () => {
  const cluster = await setUp();
  for (const name of ['n2', 'n3']) cluster.crash(name);
  const open = async (...names: string[]) => {
    const nodes = new StoppedNodes();
    const storageOf = (name: string) => memorySharedStorage({ host: webHost(), medium: cluster.machine(name).medium });
    const survivors = names.map((path) => ({ path, storage: storageOf(path) }));
    const error = await new Promise((resolve) => runCoroutine(nodes.open(survivors), resolve));
    await new Promise((resolve) => runCoroutine(nodes.close(), resolve));
    return error;
  };
  expect(await open('n2', 'n3')).toBeUndefined();
  expect(await open('n2', 'n3', 'n1')).toMatchObject({ code: 'E_CLUSTER_ID', text: expect.stringContaining('0123abcd') });
});

test('neither a revival nor a backup takes the replica of a node with another history', async () => {
  const cluster = await setUp();
  // The node never becomes ready, because its peers refuse it.
  void cluster.open('n1', cluster.machine('n1'));
  const { events } = cluster.get('n2');
  await cluster.until(() => events.some((event) => JSON.stringify(event).includes('E_OTHER_HISTORY')));
  await cluster.advance(3000);
  const unavailable = { code: 'E_UNAVAILABLE' };
  await expect(cluster.run(cluster.node('n2').reviveGroup('g', { from: 'n1' }))).rejects.toMatchObject(unavailable);
  await expect(backUp(cluster, 'n2', { consistency: 'local' })).rejects.toMatchObject(unavailable);
});
