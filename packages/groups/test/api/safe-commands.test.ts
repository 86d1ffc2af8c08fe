import { once } from 'node:events';
import { encodeText } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { notes, read } from '../recovery/notes.ts';
import { protocols, TestCluster } from '../support/cluster.ts';

const kind = { machine: 'counter' };
const names = ['n1', 'n2', 'n3'];

describe.each(protocols)('%s', (_name, core) => {
  test.each([
    ["the task's execute", (run) => run.execute(1)],
    ["the task's signal", (run) => run.group.execute(1, { signal: run.signal })],
  ])('no command with %s is applied after the next tenure has begun', async (_form, execute) => {
    const cluster = await TestCluster.start({ core });
    const runs = [];
    for (const name of names) {
      const group = cluster.node(name).group('g', kind);
      void group.whileLeader(async (task) => {
        const [hosted] = cluster.get(name).context.replicas.all();
        runs.push({ ...task, group, hosted, total: hosted.machine.state().total });
        await once(task.signal, 'abort');
      });
    }
    await cluster.run(cluster.node('n1').createGroup('g', kind));
    await cluster.until(() => runs.length === 1);
    const [first] = runs;
    expect(await cluster.run(execute(first))).toBe(1);
    await expect(first.execute('x'.repeat(12 << 20))).rejects.toMatchObject({ code: 'E_TOO_LARGE' });
    const transfer = first.hosted.replica.transferLeadership();
    const calls = [];
    cluster.stepUntil(() => first.signal.aborted || void calls.push(execute(first).catch(({ code }) => code)));
    await cluster.run(transfer);
    await cluster.advance(500);
    expect(await Promise.all(calls)).toContain('E_ABORTED');
    expect(await cluster.run(first.group.read(({ total }) => total))).toBe(runs[1].total);
  });

  test('a command with an id is applied once at every node, also at those without a replica and after a move', async () => {
    const cluster = await TestCluster.start({ core });
    await cluster.run(Promise.all(names.map((name) => cluster.node(name).ready())));
    await cluster.run(cluster.node('n1').createGroup('g', { ...kind, placement: { replicas: 1 } }));
    const everywhere = (id) =>
      cluster.run(Promise.all(names.map((name) => cluster.node(name).group('g', kind).execute(1, { id }))));
    expect(await everywhere('é')).toEqual([1, 1, 1]);
    const [from] = cluster.holders('g');
    await cluster.run(cluster.node(from).move('g', { from, to: names.find((name) => name !== from) }));
    expect([await everywhere('é'), await everywhere('next')]).toEqual([
      [1, 1, 1],
      [2, 2, 2],
    ]);
  });
});

test('a revived group remembers ids, also for a repetition that was not committed', async () => {
  const cluster = await TestCluster.start({ machines: { notes } });
  await cluster.run(cluster.node('n1').createGroup('g', { machine: 'notes' }));
  const write = (node, options) =>
    cluster.run(cluster.node(node).group('g', { machine: 'notes' }).execute(encodeText('a'), options));
  await write('n1', { id: 'x' });
  const [leader] = cluster.holders('g', 'leader');
  await cluster.advance(300);
  for (const name of names) if (name !== leader) cluster.crash(name);
  await write(leader, { id: 'x', timeoutMs: 100 });
  cluster.crash(leader);
  await cluster.restart(leader, { forceNewCluster: true });
  expect(await cluster.run(cluster.node(leader).reviveGroup('g'))).toMatchObject({ unconfirmed: 1 });
  await write(leader, { id: 'x' });
  expect(await read(cluster, leader)).toBe('a,(force)');
});

test('a command that is aborted while it waits for a replica is never sent', async () => {
  const cluster = await TestCluster.start();
  await cluster.run(cluster.node('n1').createGroup('g', { ...kind, placement: { replicas: 1 } }));
  await cluster.run(cluster.node('n1').group('g', kind).execute(1));
  const [holder] = cluster.holders('g');
  const group = cluster.node(names.find((name) => name !== holder)).group('g', kind);
  await cluster.close(holder);
  const stop = new AbortController();
  const call = group.execute(1, { signal: stop.signal, timeoutMs: 60_000 }).catch(({ code }) => code);
  await cluster.advance(100);
  stop.abort();
  await cluster.restart(holder);
  await cluster.advance(5000);
  expect([await call, await cluster.run(group.read(({ total }) => total))]).toEqual(['E_ABORTED', 1]);
});

test('ready and the calls of a node name the cause of a missing quorum', async () => {
  const [, zab] = protocols.at(-1);
  const cluster = await TestCluster.start({ nodes: { n1: {}, n2: { core: zab() } } });
  const node = cluster.node('n1');
  for (const call of [node.ready(), node.group('g', kind).execute(1), node.createGroup('g', kind)].map((one) =>
    one.catch(String),
  ))
    expect(await cluster.run(call)).toMatch(/n2 is not connected: E_PROTOCOL/u);
});
