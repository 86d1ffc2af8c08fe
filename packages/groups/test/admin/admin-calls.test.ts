import { beforeAll, expect, test } from 'vitest';
import { reportOf } from '../../src/controller/reporter.ts';
import { counter, TestCluster } from '../support/cluster.ts';
import { inRegions, nodesOf, settle } from '../support/scenes.ts';

let cluster: TestCluster;
const node = () => cluster.node('eu1');
const fails = (call: Promise<unknown>, text: RegExp) => expect(cluster.run(call)).rejects.toThrow(text);

beforeAll(async () => {
  cluster = await TestCluster.start({ nodes: inRegions('eu1', 'eu2', 'us1', 'ap1'), machines: { counter, other: counter } });
  await cluster.run(node().createGroup('g', { machine: 'counter', placement: { survive: 'region' } }));
});

test('invalid arguments are rejected', async () => {
  await fails(node().createGroup('', { machine: 'counter' }), /1 to 255 characters/u);
  await fails(node().createGroup('x', undefined), /"machine" must be one of counter, other/u);
  await fails(node().createGroup('x', { machine: 'counter', replicas: 5 }), /unknown option replicas/u);
  await fails(node().createGroup('x', { machine: 'counter', placement: { replicas: 2 } }), /replicas is 2/u);
  await fails(node().setPlacement('g', undefined), /needs a placement/u);
  await fails(node().move('g', { to: 'eu1' }), /from is missing/u);
  await fails(node().drain(1), /by its name/u);
  await fails(node().listGroups({ timeoutMs: -1 }), /timeoutMs/u);
});

test('what cannot be done is refused with the reason, and changes nothing', async () => {
  const { directory } = cluster.get('eu1').context;
  const before = [...directory.groups.values(), ...directory.nodes.values()];
  const free = cluster.holders('g').includes('eu1') ? 'eu2' : 'eu1';
  await fails(node().createGroup('g', { machine: 'other' }), /E_GROUP_EXISTS/u);
  await fails(
    node().createGroup('x', { machine: 'counter', placement: { replicas: 5 } }),
    /E_PLACEMENT: 5 replicas need 5 nodes/u,
  );
  await fails(node().setPlacement('g', { leaderRegion: 'sa' }), /E_PLACEMENT/u);
  await fails(node().dropGroup('x'), /E_NO_GROUP/u);
  await fails(node().move('g', { from: 'us1', to: free }), /E_PLACEMENT: .*loss of a region/u);
  await fails(node().move('g', { from: free, to: 'us1' }), /has no replica/u);
  await fails(node().drain('us1'), /E_PLACEMENT: us1 cannot be drained: for the group "g"/u);
  await fails(node().drain('sa1'), /E_NOT_MEMBER: .*ap1, eu1, eu2, us1/u);
  await fails(node().removeNode('us1'), /Call drain first/u);
  expect([...directory.groups.values(), ...directory.nodes.values()]).toEqual(before);
});

test('a move pins its group until the placement is set, and a drain can be undone', async () => {
  const [from, to] = cluster.holders('g').includes('eu1') ? ['eu1', 'eu2'] : ['eu2', 'eu1'];
  await cluster.run(node().move('g', { from, to }));
  expect(await settle(cluster, (group) => nodesOf(group).includes(to))).toMatchObject([{ isPinned: true }]);
  const draining = node().drain(to);
  const { directory, self } = cluster.get(to).context;
  const unwatch = directory.watch(() => {
    if (directory.nodes.get(self)?.isDraining !== true) return;
    unwatch();
    void cluster.node(to).undrain(to);
  });
  await fails(draining, /E_ABORTED: undrain/u);
  await cluster.run(node().setPlacement('g', {}));
  expect(await settle(cluster)).toMatchObject([{ isPinned: false, placement: {} }]);
});

test('an idle cluster sends no requests and proposes nothing', async () => {
  await cluster.advance(500);
  let activity = 0;
  const { directory } = cluster.get('eu1').context;
  const { ordinal } = directory;
  for (const { context } of cluster.running.values()) {
    const ask = context.requests.ask.bind(context.requests);
    context.requests.ask = (...given) => (activity++, ask(...given));
  }
  await cluster.advance(1500);
  expect([activity, directory.ordinal]).toEqual([0, ordinal]);
});

test('dropGroup resolves once every node knows, and the name can be used again', async () => {
  await cluster.run(node().group('g', { machine: 'counter' }).execute(5));
  const known = await cluster.run(
    node()
      .dropGroup('g')
      .then(() => [...cluster.running.values()].filter(({ context }) => context.directory.named('g'))),
  );
  expect(known).toEqual([]);
  const group = await cluster.run(node().createGroup('g', { machine: 'other' }));
  expect(await cluster.run(group.execute(1))).toBe(1);
});

test('a node with the only replica of a group is removed only by force', async () => {
  await cluster.run(node().createGroup('alone', { machine: 'counter', placement: { regions: ['us'] } }));
  await cluster.close('us1');
  await cluster.until(() => [...cluster.running.values()].every(({ context }) => reportOf(context).reachable.length === 2));
  await fails(node().removeNode('us1'), /E_NO_QUORUM: .*"alone"/u);
  await cluster.run(node().removeNode('us1', { force: true }));
  expect((await cluster.run(node().listGroups()))[0]).toMatchObject({ health: 'no-quorum', replicas: [{ state: 'down' }] });
});

test('a call that is waiting fails when its node closes', async () => {
  await cluster.run(node().addNode({ name: 'sa1', peerUrls: ['sim://sa1'] }));
  expect(await cluster.run(node().listNodes())).toContainEqual(
    expect.objectContaining({ name: 'sa1', isUp: false, machines: [] }),
  );
  const creating = node()
    .createGroup('x', { machine: 'counter', placement: { replicas: 5 } })
    .catch((error: unknown) => error);
  await cluster.advance(50);
  await cluster.close('eu1');
  expect(await creating).toMatchObject({ code: 'E_STOPPED' });
});
