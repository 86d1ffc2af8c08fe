import { expect, it } from 'vitest';
import { TestCluster } from '../support/cluster.ts';

function samples(text: string): Record<string, number> {
  const lines = text.split('\n').filter((line) => line.startsWith('quorate_node_'));
  return Object.fromEntries(
    lines.map((line) => [line.slice('quorate_node_'.length, line.lastIndexOf(' ')), Number(line.split(' ').at(-1))]),
  );
}

it('sums the replicas of a node, in a fixed number of series, with counters that never fall', async () => {
  const cluster = await TestCluster.start();
  const node = cluster.node('n1');
  let series: string[] | undefined;
  for (const name of ['a', 'b', 'c']) {
    const group = await cluster.run(node.createGroup(name, { machine: 'counter' }));
    await cluster.run(group.execute(1));
    series ??= Object.keys(samples(node.metrics()));
  }
  await cluster.advance(3500);
  const idle = samples(node.metrics());
  expect(Object.keys(idle)).toEqual(series);
  expect(idle).toMatchObject({
    'groups{health="ok"}': 3,
    'replicas{state="running"}': 3,
    leaders: 1,
    quiescent_replicas: 3,
    commands_submitted_total: 3,
  });
  expect(idle['journal_syncs_total']).toBeGreaterThan(0);

  await cluster.run(node.dropGroup('a'));
  cluster.crash('n3');
  await cluster.advance(1500);
  expect(samples(node.metrics())).toMatchObject({
    'groups{health="under-replicated"}': 2,
    'nodes{state="down"}': 1,
    'replicas{state="running"}': 2,
    commands_submitted_total: 3,
  });
});
