import { openNode } from '@quorate/groups';
import { decodeText, encodeText } from '@quorate/interface';
import type { CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { defaultReplicaLimits } from '@quorate/replica';
import { zab } from '@quorate/zab';
import { expect, onTestFinished, test, vi } from 'vitest';
import { testCluster, testNodes } from '../../src/index.ts';
import { Sum } from '../fuzz/fixtures/sum.ts';
import { RowFiles } from './file-rows.ts';

const insert = encodeText('insert');
const cores = Object.entries({ raft, multiPaxos, zab }) as [string, () => CoreKind<never>][];

/** Engines whose calls take real time. */
function slowFiles(): RowFiles {
  return Object.assign(new RowFiles(), { schedule: (_method: string, run: () => void) => setTimeout(run, 3) });
}

test('a crash closes an engine without a last checkpoint, and a shutdown takes one', async () => {
  const files = slowFiles();
  await using cluster = await testCluster({ size: 1, stateMachine: files.create });
  await cluster.members.n1.execute(insert);
  await cluster.restart('n1');
  await cluster.members.n1.read(insert);
  await cluster.members.n1.close();
  await cluster.close();
  expect(files.calls.join(' ').replaceAll('n1 ', '')).toBe('open apply close open apply checkpoint close');
});

test.each(cores)('a member catches up from the export of a real engine, with %s', async (_name, core) => {
  const files = Object.assign(slowFiles(), { capacity: 2 });
  await using cluster = await testCluster({
    stateMachine: files.create,
    core: core(),
    limits: { core: { ...defaultReplicaLimits.core, tailBytes: 1, memoryBytes: 1 } },
  });
  const leader = await cluster.leader();
  const behind = leader.name === 'n1' ? cluster.members.n2 : cluster.members.n1;
  cluster.crash(behind);
  for (let i = 1; i <= 10; i++) expect(decodeText(await leader.execute(insert, { id: `${i}` }))).toBe(`row ${i}`);
  await cluster.restart(behind);
  expect(decodeText(await behind.read(insert))).toBe('10');
  expect(files.calls.filter((call) => call === `${behind.name} apply`).length).toBeLessThan(10);
  // The ids of commands travel with an export, and are stored with a checkpoint.
  expect(decodeText(await behind.execute(insert, { id: '1' }))).toBe('row 1');
  await leader.close();
  await cluster.restart(leader);
  expect(decodeText(await leader.execute(insert, { id: '2' }))).toBe('row 2');
  await cluster.close();
  expect([...files.open]).toEqual([]);
});

test('virtual time is no faster than real time while an engine works', async () => {
  const files = Object.assign(new RowFiles(), { capacity: 1 });
  await using cluster = await testCluster({ size: 1, stateMachine: files.create });
  const held: (() => void)[] = [];
  files.schedule = (method, run) => (method === 'checkpoint' ? held.push(run) : run());
  await cluster.members.n1.execute(insert);
  const startMs = performance.now();
  await cluster.advance(50);
  expect(performance.now() - startMs).toBeGreaterThan(39);
  // The restart waits for the checkpoint, which cannot be stopped.
  const restart = cluster.restart('n1');
  await cluster.advance(5);
  files.schedule = (_method, run) => run();
  held.pop()?.();
  await restart;
  expect(files.calls.slice(0, 5)).toEqual(['n1 open', 'n1 apply', 'n1 checkpoint', 'n1 close', 'n1 open']);
});

test('an engine that never calls back after a crash fails the restart and the cluster', async () => {
  const files = new RowFiles();
  const cluster = await testCluster({ size: 1, stateMachine: files.create, onEvent() {}, onFailure() {} });
  files.schedule = () => undefined;
  let realMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (realMs += 10));
  onTestFinished(() => clock.mockRestore());
  await expect(cluster.restart('n1')).rejects.toThrow('durable.close of n1 has not called back');
  await expect(cluster.close()).rejects.toMatchObject({ code: 'E_TIMEOUT' });
});

test('a factory keeps the default of its own parameter', async () => {
  const create = (total = 5) => Object.assign(new Sum(), { total });
  await using cluster = await testCluster({ size: 1, stateMachine: create });
  expect(decodeText(await cluster.members.n1.read(insert))).toBe('5 0');
});

test('test nodes close the engines of their groups at a crash', async () => {
  const files = Object.assign(slowFiles(), { capacity: 2 });
  await using cluster = await testNodes({
    open: (parts) => openNode({ ...parts, machines: { rows: () => parts.track(files.create(parts)) } }),
  });
  const kind = { machine: 'rows' } as const;
  for (const name of ['a', 'b']) {
    const group = await cluster.nodes.n1.createGroup(name, kind);
    for (let i = 0; i < 3; i++) await group.execute(insert);
  }
  await Promise.all(['n1', 'n2', 'n3'].map((name) => cluster.restart(name)));
  for (const name of ['a', 'b']) expect(decodeText(await cluster.nodes.n2.group(name, kind).read(insert))).toBe('3');
  await cluster.close();
  expect([...files.open]).toEqual([]);
});
