import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeText, failure } from '@quorate/interface';
import type { CoreKind, DurableState, StateMachine } from '@quorate/interface';
import { memorySharedStorage } from '@quorate/storage-memory';
import { raft } from '../../../raft/src/index.ts';
import { webHost } from '../../../host/src/index.ts';
import { expect, it, onTestFinished } from 'vitest';
import { durableNotes, keysIn } from '../../../../tests/support/durable-notes.ts';
import { runCoroutine, StoppedNodes } from '../../src/internal.ts';
import { backUp, grown, notes, read, stored, write } from '../recovery/notes.ts';
import { protocols, TestCluster } from '../support/cluster.ts';

const names = ['n1', 'n2', 'n3'];

async function setUp(core?: () => CoreKind<unknown>) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-engines-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const machinesOf = (name: string, changes: Partial<DurableState> = {}) => ({
    notes(): StateMachine {
      const machine = durableNotes(join(folder, name));
      Object.assign(machine.durable, changes);
      return machine;
    },
  });
  const nodes = Object.fromEntries(names.map((name) => [name, { machines: machinesOf(name) }]));
  const cluster = await TestCluster.start<{ notes: typeof notes }>({ nodes, ...(core && { core }) });
  await cluster.run(cluster.node('n1').createGroup('g', { machine: 'notes' }));
  await write(cluster, 'n1', 'a');
  await cluster.until(() => cluster.holders('g').length === 3);
  return { cluster, folder, machinesOf, keys: (name: string) => keysIn(join(folder, name)) };
}

it('clears the engine of a dropped replica, even one that has failed, has not started, or could not be cleared at first', async () => {
  const { cluster, folder, machinesOf, keys } = await setUp();
  for (const name of ['n2', 'n3']) await cluster.close(name);
  writeFileSync(join(folder, 'n2', keys('n2').join()), 'garbage');
  await cluster.restart('n2');
  await cluster.restart('n3', { machines: machinesOf('n3', { clear: (_key, done) => done(failure('E_IO', 'no way.', 74)) }) });
  await cluster.until(() => JSON.stringify(cluster.get('n2').events).includes('is corrupt'));
  await cluster.run(cluster.node('n1').dropGroup('g'));
  await cluster.until(() => JSON.stringify(cluster.get('n3').events).includes('cannot delete a replica: no way'));
  expect(stored(cluster, 'n3')).toHaveLength(1);
  await cluster.close('n3');
  await cluster.restart('n3');
  await cluster.until(() => names.every((name) => stored(cluster, name).length === 0));
  expect(names.flatMap(keys)).toEqual([]);
});

it('replays a stopped group from the newest checkpoint that can be read, and the entries after it', async () => {
  const { cluster, folder, machinesOf, keys } = await setUp();
  await cluster.advance(31_000);
  await write(cluster, 'n1', 'b');
  await cluster.advance(200);
  await cluster.close('n1');
  await write(cluster, 'n2', 'c');
  for (const name of ['n2', 'n3']) cluster.crash(name);
  writeFileSync(join(folder, 'n2', keys('n2').join()), 'garbage');
  const [nodes, machine] = [new StoppedNodes([raft()]), notes()];
  const storageOf = (name: string) => memorySharedStorage({ host: webHost(), medium: cluster.machine(name).medium });
  function* replay() {
    const directory = yield* nodes.open(names.map((path) => ({ path, storage: storageOf(path) })));
    const machineAt = (path: string) => machinesOf(path, { checkpoint: () => expect.unreachable() }).notes();
    for (const group of directory.groups.values()) yield* nodes.replay(group, { machine, machineAt });
  }
  expect(await new Promise((resolve) => runCoroutine(replay(), resolve))).toBeUndefined();
  expect(decodeText(machine.query(new Uint8Array(0)))).toBe('a,b,c');
  expect(nodes.warnings).toEqual([expect.stringContaining('n2 has an engine that cannot be used (E_DATA_DAMAGED')]);
});

it.each(protocols)('backs up a group, and revives it from its engine after forceNewCluster: %s', async (_name, core) => {
  const { cluster, machinesOf, keys } = await setUp(core);
  const { state } = await backUp(cluster, 'n1');
  expect(Buffer.concat(state).toString()).toBe('["a"]');
  await write(cluster, 'n1', 'b');
  for (const name of names) cluster.crash(name);
  const old = keys('n1');
  await cluster.restart('n1', { forceNewCluster: true });
  expect(await cluster.run(cluster.node('n1').reviveGroup('g'))).toMatchObject({ from: 'n1' });
  for (const name of ['n4', 'n5']) await cluster.join(name, { machines: machinesOf(name) });
  await grown(cluster, 'n1', 'g', 3);
  expect(await read(cluster, 'n5')).toBe('a,b,(force)');
  expect(keys('n1')).toEqual([expect.not.stringMatching(`^${old.join()}$`)]);
});

it.each(protocols)('withdraws only the replica whose own engine hangs, and takes it back: %s', async (_name, core) => {
  const { cluster } = await setUp(core);
  const [leader = ''] = cluster.holders('g', 'leader');
  const other = names.find((name) => name !== leader) ?? '';
  const [hosted] = cluster.get(leader).context.replicas.all();
  const durable = hosted?.machine?.durable as DurableState;
  const [checkpoint, held]: [DurableState['checkpoint'], (() => void)[]] = [durable.checkpoint.bind(durable), []];
  const hanging: DurableState['checkpoint'] = (head, done) => checkpoint(head, (result) => held.push(() => done(result)));
  Object.assign(durable, { pressure: () => 2, checkpoint: hanging });
  await write(cluster, other, 'b');
  await cluster.until(() => hosted?.replica?.status().isDiskStalled === true);
  expect(cluster.node(leader).metrics()).toContain('quorate_node_disk_stalled 0');
  expect(cluster.node(leader).metrics()).toMatch(/^quorate_node_engine_wait_seconds 7$/mu);
  expect(JSON.stringify(cluster.get(leader).events)).toContain('E_DISK_STALLED: the engine of notes');
  await cluster.until(() => cluster.holders('g', 'leader').some((name) => name !== leader));
  await write(cluster, leader, 'c');
  Object.assign(durable, { pressure: () => 0, checkpoint });
  for (const finish of held) finish();
  await cluster.advance(5000);
  expect(await read(cluster, leader)).toBe('a,b,c');
});

it('replaces a replica in whose engine the scrub finds damage', async () => {
  const { cluster, machinesOf, keys } = await setUp();
  const old = keys('n3').join();
  const damage = failure('E_DATA_DAMAGED', 'a page is corrupt.', 65);
  const scrub: DurableState['scrub'] = (done) => done(keys('n3').includes(old) ? damage : { bytes: 1, isLast: true });
  await cluster.close('n3');
  await cluster.restart('n3', { machines: machinesOf('n3', { scrub }), scrubIntervalMs: 1000 });
  await cluster.until(() => !keys('n3').includes(old) && cluster.holders('g').length === 3);
  expect(await read(cluster, 'n3')).toBe('a');
});
