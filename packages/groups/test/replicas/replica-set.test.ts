import { describe, expect, test } from 'vitest';
import { counter, protocols, TestCluster } from '../support/cluster.ts';

const names = ['n1', 'n2', 'n3'];
const stored = (cluster: TestCluster, name: string): number => cluster.get(name).context.storage.replicas().length;

describe.each(protocols)('%s', (_name, core) => {
  test('groups survive the loss of power at all nodes, and a dropped one is deleted at a node that was down', async () => {
    const cluster = await TestCluster.start({ core });
    for (const name of ['a', 'b']) {
      const group = await cluster.run(cluster.node('n1').createGroup(name, { machine: 'counter' }));
      await cluster.run(group.execute(name === 'a' ? 1 : 2));
    }
    await cluster.until(() => stored(cluster, 'n3') === 2);
    cluster.crash('n3');
    await cluster.advance(3000);
    await cluster.run(cluster.node('n1').dropGroup('a'));
    cluster.crash('n1');
    cluster.crash('n2');
    for (const name of names) await cluster.restart(name);
    const node = cluster.node('n3');
    expect(await cluster.run(node.group('b', { machine: 'counter' }).execute(1, { timeoutMs: 20_000 }))).toBe(3);
    await cluster.until(() => names.every((name) => stored(cluster, name) === 1));
    const again = await cluster.run(node.createGroup('a', { machine: 'counter' }));
    expect(await cluster.run(again.execute(5))).toBe(5);
  });
});

test('a node starts its groups without a directory quorum', async () => {
  const cluster = await TestCluster.start({ nodes: { n1: { region: 'eu' }, n2: {}, n3: {} } });
  const placement = { replicas: 1, regions: ['eu'] } as const;
  await cluster.run((await cluster.run(cluster.node('n1').createGroup('a', { machine: 'counter', placement }))).execute(1));
  await cluster.close('n2');
  await cluster.close('n1');
  cluster.crash('n3');
  const { node } = await cluster.restart('n1');
  expect(await cluster.run(node.group('a', { machine: 'counter' }).execute(1))).toBe(2);
});

test('a node refuses to open if the machine of a stored group is missing or was edited, and loses nothing', async () => {
  const cluster = await TestCluster.start({ nodes: { n1: {} } });
  await cluster.run((await cluster.run(cluster.node('n1').createGroup('a', { machine: 'counter' }))).execute(7));
  await cluster.close('n1');
  for (const [machines, text] of [
    [{ other: counter }, 'the group a needs machines.counter'],
    [{ counter: { ...counter, initial: { total: 1 } } }, 'holds the state machine counter from {"total":0}'],
  ] as const) {
    await expect(cluster.restart('n1', { machines })).rejects.toMatchObject({
      code: 'E_SERVICE',
      message: expect.stringContaining(text),
    });
    await cluster.advance(10);
    cluster.crash('n1');
  }
  const { node } = await cluster.restart('n1');
  expect(await cluster.run(node.group('a', { machine: 'counter' }).read(({ total }) => total))).toBe(7);
});

test('a factory that throws fails its own group only', async () => {
  const broken = (): never => {
    throw new Error('no luck');
  };
  const cluster = await TestCluster.start({ nodes: { n1: {} }, machines: { counter, broken } });
  const { node, events, failures } = cluster.get('n1');
  const group = await cluster.run(node.createGroup('a', { machine: 'broken' }));
  await expect(cluster.run(group.execute(new Uint8Array(1), { timeoutMs: 300 }))).rejects.toThrow(
    'has failed with E_STATE_MACHINE',
  );
  expect(events).toContainEqual(
    expect.objectContaining({ group: 'a', level: 'error', text: expect.stringContaining('no luck') }),
  );
  expect(await cluster.run((await cluster.run(node.createGroup('b', { machine: 'counter' }))).execute(1))).toBe(1);
  expect(failures).toEqual([]);
});

test('a replica that fails while it stops has closed its journal, so that it can be deleted', async () => {
  const cluster = await TestCluster.start({ nodes: { n1: {} } });
  const { node, context } = cluster.get('n1');
  await cluster.run((await cluster.run(node.createGroup('a', { machine: 'counter' }))).execute(1));
  const [hosted = expect.unreachable('the node must hold the group')] = context.replicas.all();
  Object.assign(hosted.machine ?? {}, { apply: () => expect.unreachable('the state machine fails') });
  const deadlineMs = context.host.monotonicMs() + 1000;
  hosted.replica?.submit(new Uint8Array(1), deadlineMs, () => undefined);
  await cluster.run(
    new Promise((resolve) =>
      context.host.endOfTurn(() =>
        hosted.stop({ handOver: false, deadlineMs }, () => context.storage.dropReplica(hosted.member, 0, resolve)),
      ),
    ),
  );
  expect([hosted.failure?.code, stored(cluster, 'n1')]).toEqual(['E_STATE_MACHINE', 0]);
});
