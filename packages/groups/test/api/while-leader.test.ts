import { expect, test } from 'vitest';
import { protocols, TestCluster } from '../support/cluster.ts';

test.each(protocols)(
  '%s: the task of a quiescent leader that is cut off is aborted, and runs at the next leader',
  async (_name, core) => {
    const cluster = await TestCluster.start({ core });
    const runs: { node: string; token: number; signal: AbortSignal }[] = [];
    // The tasks are registered before the group exists.
    const tasks = [...cluster.running.values()].map(({ name, node }) =>
      node.group('a', { machine: 'counter' }).whileLeader((leadership) => void runs.push({ node: name, ...leadership })),
    );
    await cluster.run(cluster.node('n1').createGroup('a', { machine: 'counter' }));
    await cluster.until(() => runs.length === 1);
    const [first] = runs;
    const [hosted] = cluster.get(first.node).context.replicas.all();
    await cluster.until(() => hosted.replica?.status().core?.quiescent === true);
    await cluster.advance(5000);
    expect(first.signal.aborted).toBe(false);

    cluster.isolate(first.node);
    // The node notices the silence after 1.25 election timeouts, and the leader gives up after two more.
    await cluster.until(() => first.signal.aborted && runs.length === 2, 3500);
    expect(runs[1].node).not.toBe(first.node);
    expect(runs[1].token).toBeGreaterThan(first.token);
    await cluster.run(Promise.all([...[...cluster.running.values()].map(({ node }) => node.close()), ...tasks]));
    expect(runs.every(({ signal }) => signal.aborted)).toBe(true);
  },
);
