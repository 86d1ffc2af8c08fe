import { raft } from '@quorate/raft';
import { expect, test } from 'vitest';
import { resolveNodeOptions } from '../../src/api/node-options.ts';
import { startNode } from '../../src/api/open-node.ts';
import { TestCluster } from '../support/cluster.ts';

const none = { heapBytes: 0, totalBytes: 0 };
const full = (node: string) => ({ code: 'E_QUOTA', outcome: 'not-applied', message: expect.stringContaining(`${node} has`) });

test('the groups of a node share its memory for ids, also where it only follows, until the ids of an idle group expire', async () => {
  // n3 has room for 1 000 ids.
  const memoryOf = (name: string) => ({
    limit: { heapBytes: name === 'n3' ? 128_000 : 2 ** 24, totalBytes: 2 ** 30 },
    allocated: () => none,
    collectGarbage() {},
  });
  const cluster = await TestCluster.start({
    core: () => raft({ heartbeatMs: 2000, electionTimeoutMs: 10_000 }),
    nodes: { n1: { region: 'a' }, n2: { region: 'b' }, n3: { region: 'c' } },
    start: (given) => startNode(resolveNodeOptions(given), { memory: memoryOf(given.name) }),
  });
  const add = (name: string, id?: string, amount = 1) =>
    cluster
      .node('n2')
      .group(name, { machine: 'counter' })
      .execute(amount, id === undefined ? {} : { id });
  for (const name of ['g', 'h'])
    await cluster.run(cluster.node('n1').createGroup(name, { machine: 'counter', placement: { leaderRegion: 'a' } }));
  await cluster.until(() => [...cluster.get('n1').context.replicas.all()].every(({ isLeader }) => isLeader));
  expect(await cluster.run(add('h', 'early'))).toBe(1);
  await cluster.run(Promise.all(Array.from({ length: 999 }, (_, i) => add('g', `${i}`))));
  await cluster.advance(3000);

  await expect(cluster.run(add('h', 'new'))).rejects.toMatchObject(full('n3'));
  await expect(cluster.run(add('h', 'early', 2))).rejects.toMatchObject({ code: 'E_ID_USED', outcome: 'not-applied' });
  expect([await cluster.run(add('h', 'early')), await cluster.run(add('h'))]).toEqual([1, 2]);

  await cluster.advance(3_720_000);
  expect(await cluster.run(add('h', 'new'))).toBe(3);
  const encodedBytes = [...cluster.get('n3').context.replicas.all()].map(({ replica }) =>
    Buffer.concat(replica.hooks.commandIds()),
  );
  expect(Math.max(...encodedBytes.map(({ length }) => length))).toBeLessThan(200);
});
