import { decodeText, encodeText } from '@quorate/interface';
import { expect, test } from 'vitest';
import { TestCluster } from '../support/cluster.ts';
import { inRegions } from '../support/scenes.ts';
import { notApplied } from '../support/scripted-node.ts';
import { backUp, notes, read, restore, write } from './notes.ts';

async function start(options) {
  const cluster = await TestCluster.start({ machines: { notes }, ...options });
  const [first] = cluster.running.keys();
  await cluster.run(cluster.node(first).createGroup('g', { machine: 'notes' }));
  await write(cluster, first, 'a');
  return cluster;
}

test('a node that is cut off gives a stale read or backup only on request', async () => {
  const cluster = await start();
  await read(cluster, 'n3');
  cluster.isolate('n3');
  await cluster.advance(5000);
  await write(cluster, 'n1', 'b');
  await expect(read(cluster, 'n3')).rejects.toMatchObject({ outcome: 'not-applied' });
  await expect(backUp(cluster, 'n3', { timeoutMs: 500 })).rejects.toThrow('"local"');
  const backups = [await backUp(cluster, 'n3', { consistency: 'local' }), await backUp(cluster, 'n2')];
  expect(backups.map(({ state }) => decodeText(state[0]))).toEqual(['["a"]', '["a","b"]']);
});

test('a restore continues the counters, and never overwrites, leaves its regions, or keeps half of a backup', async () => {
  const cluster = await start({ nodes: inRegions('eu1', 'us1') });
  const backup = await backUp(cluster, 'eu1');
  const run = (...given) => cluster.run(restore(cluster, 'eu1', ...given));
  function* torn() {
    yield* backup.state;
    throw new Error('torn');
  }
  await expect(run('g', backup)).rejects.toMatchObject({ code: 'E_GROUP_EXISTS' });
  await expect(run('copy', backup, { placement: { regions: ['us'] } })).rejects.toMatchObject({ code: 'E_PLACEMENT' });
  await expect(run('copy', { ...backup, state: torn() })).rejects.toThrow('torn');
  await run('copy', { ...backup, info: { ...backup.info, ordinal: 500, clusterMs: 9e6 } });
  expect(await read(cluster, 'eu1', 'copy')).toBe('a,(restore)');
  const { replicas, directory } = cluster.get('eu1').context;
  const { ordinal, clusterMs } = replicas.of(directory.named('copy').id).replica.status();
  expect([ordinal > 500, clusterMs >= 9e6]).toEqual([true, true]);
});

test('a restore tells the state machine when the backup was taken', async () => {
  const recoveryCommand = ({ wallMs }) => ({ command: encodeText(`(${wallMs})`), version: 1 });
  const cluster = await start({ nodes: { n1: {} }, machines: { notes: () => ({ ...notes(), recoveryCommand }) } });
  const backup = await backUp(cluster, 'n1');
  await cluster.run(restore(cluster, 'n1', 'copy', { ...backup, info: { ...backup.info, wallMs: 1234 } }));
  expect(await read(cluster, 'n1', 'copy')).toBe('a,(1234)');
});

// The objection to a revival can pass, because the old group may elect a leader and lose it again.
test('a copy that an objection has interrupted never becomes a group, even if the objection passes', async () => {
  const cluster = await start({ nodes: { n1: {} } });
  const { recovery, directory } = cluster.get('n1').context;
  const objections = [];
  function* state() {
    yield encodeText('["a",');
    objections.push(notApplied('E_USAGE'));
    yield encodeText('"b"]');
  }
  const seed = {
    group: { name: 'copy', machine: 'notes', placement: directory.named('g').placement },
    initial: { version: 1, state: state() },
    recovery: { cause: 'force', wallMs: 0 },
    timeoutMs: 5000,
    objection: () => objections.pop(),
  };
  const error = await cluster.run(new Promise((resolve) => recovery.seeding.run(seed, resolve)));
  expect([error?.code, directory.named('copy')]).toEqual(['E_BACKUP_FILE', undefined]);
});
