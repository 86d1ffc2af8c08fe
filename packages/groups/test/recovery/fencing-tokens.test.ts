import { expect, it } from 'vitest';
import { protocols, TestCluster } from '../support/cluster.ts';
import { backUp, grown, notes, restore, write } from './notes.ts';

it.each(protocols)('%s: tokens rise across restores and a revival, at whichever replica leads', async (_name, core) => {
  const cluster = await TestCluster.start({ core, machines: { notes } });
  const tokens: number[] = [];
  const stop = new AbortController();
  const follow = (name: string): Promise<void> =>
    cluster
      .node(name)
      .group('g', { machine: 'notes' })
      .whileLeader(({ token }) => void tokens.push(token), { signal: stop.signal });
  const tasks = ['n1', 'n2', 'n3'].map(follow);
  const nextToken = async (cause: () => Promise<unknown>): Promise<void> => {
    const before = tokens.length;
    await cluster.run(cause());
    await cluster.until(() => tokens.length > before);
  };
  await nextToken(() => cluster.node('n1').createGroup('g', { machine: 'notes' }));
  const backup = await backUp(cluster, 'n1');
  // The last backup is one of a cluster whose clock was ahead.
  for (const info of [backup.info, backup.info, { ...backup.info, tokenOffset: 4e15 }]) {
    await cluster.run(cluster.node('n1').dropGroup('g'));
    await nextToken(() => restore(cluster, 'n1', 'g', { ...backup, info }));
  }
  await grown(cluster, 'n1', 'g', 3);
  await write(cluster, 'n1', 'a');
  expect((await backUp(cluster, 'n2')).info.tokenOffset).toBe(4e15 + 1e9);
  for (const name of ['n1', 'n2', 'n3']) cluster.crash(name);
  await cluster.restart('n2', { forceNewCluster: true });
  tasks.push(follow('n2'));
  await nextToken(() => cluster.node('n2').reviveGroup('g'));
  expect(tokens).toEqual([...new Set(tokens)].toSorted((a, b) => a - b));
  expect(tokens.at(-1)).toBeGreaterThan(4e15 + 2e9);
  stop.abort();
  await Promise.all(tasks);
});
