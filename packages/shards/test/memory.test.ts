import { describe, expect, it } from 'vitest';
import { TestCluster } from '../../../tests/support/node-cluster.ts';
import { resolveShardNodeOptions, startShardNode } from '../src/api/open-node.ts';
import { isSettled, keyAt, protocols, scripted, startBank, startCluster, states } from './support/cluster.ts';

const small = 400_000;
const none = { heapBytes: 0, totalBytes: 0 };
const refused = { code: 'E_QUOTA', outcome: 'not-applied' };
const text = 'x'.repeat(4000);
const stack = { name: 'stack', initial: [], apply: (list, item) => (item === null ? list.pop() : list.push(item)) };

/** The node n3 has little memory. */
function startUnequal(more = {}) {
  return TestCluster.start({
    machines: { stack },
    options: { records: { scripted } },
    start(given) {
      const bytes = given.name === 'n3' ? small : 100 * small;
      const memory = { limit: { heapBytes: bytes, totalBytes: bytes }, allocated: () => none, collectGarbage() {} };
      return startShardNode(resolveShardNodeOptions(given), { memory });
    },
    ...more,
  });
}

const nodes = { n1: { region: 'a' }, n2: { region: 'a' }, n3: { region: 'b' } };

describe.each(protocols)('under %s', (_, core) => {
  it('a small follower limits spaces and groups together, and deletes go on after its restart', async () => {
    const cluster = await startUnequal({ core, nodes });
    const [node, placement] = [cluster.node('n1'), { leaderRegion: 'a' }];
    const space = await cluster.run(node.createSpace('notes', { records: 'scripted', placement }));
    const group = await cluster.run(node.createGroup('stack', { machine: 'stack', placement }));
    await cluster.run(group.execute(text));
    const put = (i: number) => space.execute(keyAt(i), { record: text });
    const fill = async (first: number) => {
      for (let i = first; i < 400; i += 4) await put(i);
    };
    const ends = await cluster.run(Promise.allSettled([0, 1, 2, 3].map(fill)));
    for (const { reason } of ends) expect(reason).toMatchObject(refused);
    cluster.crash('n3');
    const { node: n3 } = await cluster.restart('n3');
    await cluster.until(
      () => n3.metrics().includes('quorate_state_memory_full 1') && n3.metrics().includes('quorate_node_is_full 1'),
    );
    expect(n3.status().memory.usedBytes).toBeLessThan(1.125 * small);
    await expect(cluster.run(group.execute(text))).rejects.toMatchObject(refused);
    await cluster.run(group.execute(null));
    await cluster.run(node.transact(Array.from({ length: 40 }, (_item, i) => space.step(keyAt(i), { delete: true }))));
    await cluster.until(() => [...cluster.get('n1').context.directory.nodes.values()].every(({ isFull }) => isFull !== true));
    await cluster.run(Promise.all([put(0), group.execute(text)]));
  });
});

it('counts the settings of spaces on every node, also after a restart, and lets them shrink', async () => {
  const cluster = await startUnequal({ nodes });
  const node = cluster.node('n1');
  const settings = 'x'.repeat(60_000);
  const create = (name: string, more = {}) =>
    cluster.run(node.createSpace(name, { records: 'scripted', placement: { regions: ['a'] }, ...more }));
  const [a, b, c] = [await create('a'), await create('b'), await create('c')];
  await cluster.run(a.update({ settings }));
  await cluster.run(b.update({ settings: `${settings}${text}` }));
  await cluster.run(c.update({ settings: text }));
  cluster.crash('n3');
  const { node: n3 } = await cluster.restart('n3');
  await cluster.until(
    () =>
      n3.status().memory.usedBytes > 1.25 * small &&
      cluster.get('n1').context.directory.nodes.get(cluster.get('n3').context.self).isFull,
  );
  await expect(cluster.run(c.update({ settings }))).rejects.toMatchObject({
    ...refused,
    message: expect.stringContaining('n3 is full'),
  });
  await expect(create('d', { settings })).rejects.toMatchObject(refused);
  await cluster.run(a.update({ settings: '' }));
  await cluster.run(node.dropSpace('b'));
  await cluster.until(
    () =>
      n3.status().memory.usedBytes < small / 4 &&
      !cluster.get('n1').context.directory.nodes.get(cluster.get('n3').context.self).isFull,
  );
  await cluster.run(c.update({ settings }));
});

it('does not move a group to a node that is too small for it', async () => {
  const cluster = await startUnequal({ nodes: { n1: {} } });
  const node = cluster.node('n1');
  const group = await cluster.run(node.createGroup('stack', { machine: 'stack' }));
  await cluster.run(group.execute('x'.repeat(small)));
  await cluster.join('n3');
  await cluster.join('n2');
  await cluster.until(() => cluster.get('n1').events.some((event) => event.text?.startsWith('E_QUOTA: the move to n3 waits')));
  expect(cluster.holders('stack')).not.toContain('n3');
  await cluster.run(group.execute(null));
  await cluster.until(() => cluster.holders('stack').includes('n3'));
});

it('does not give the same room to simultaneous moves', async () => {
  const cluster = await startUnequal({ nodes: { n1: {} } });
  const node = cluster.node('n1');
  const names = ['a', 'b', 'c'];
  for (const name of names) {
    const group = await cluster.run(node.createGroup(name, { machine: 'stack' }));
    await cluster.run(group.execute('x'.repeat(small / 3)));
  }
  await cluster.join('n3');
  await cluster.join('n2');
  const moved = () => names.filter((name) => cluster.holders(name).includes('n3'));
  await cluster.until(() => moved().length > 0);
  await cluster.advance(3000);
  expect(moved()).toHaveLength(1);
  const [first] = moved();
  names.splice(names.indexOf(first), 1);
  await cluster.run(node.dropGroup(first));
  await cluster.until(() => moved().length === 1);
});

it('frees the memory of a dropped group', async () => {
  const cluster = await startUnequal({ nodes: { n3: {} } });
  const node = cluster.node('n3');
  const group = await cluster.run(node.createGroup('stack', { machine: 'stack' }));
  await cluster.run(group.execute('x'.repeat(small)));
  expect(node.status().memory.isFull).toBe(true);
  await cluster.run(node.dropGroup('stack'));
  await cluster.until(() => node.status().memory.usedBytes === 0);
});

it('counts the keys of a partition through overwrites and splits', async () => {
  const { cluster, accounts } = await startBank(12);
  await cluster.run(accounts.execute(keyAt(0), 1));
  await cluster.until(() => isSettled(cluster));
  for (const { keyBytes, records } of states(cluster)) expect(keyBytes).toBe(4 * records.size);
});

describe('a record function that overflows the stack', () => {
  const depth = (n: number): number => (n === 0 ? 0 : 1 + depth(n - 1));
  const records = {
    deep: { apply: (_record, levels) => ({ record: depth(levels) }) },
    list: { apply: (list = [], items = []) => ({ record: list.concat(items), reply: Math.max(...list, ...items) }) },
  };
  const zeros = (length: number) => Array.from({ length }, () => 0);

  it.each([
    ['by a long command', 'list', [zeros(200_000)], [1]],
    ['by two commands in flight together', 'list', [zeros(80_000), zeros(80_000)], [1]],
    ['by recursion', 'deep', [1e6], 1],
  ])('%s fails only that call', async (_, kind, commands, harmless) => {
    const cluster = await startCluster({ options: { records } });
    const space = await cluster.run(cluster.node('n1').createSpace('space', { records: kind }));
    await cluster.run(space.execute('bob', harmless));
    const results = await cluster.run(Promise.allSettled(commands.map((command) => space.execute('ann', command))));
    expect(results.flatMap(({ reason }) => reason ?? [])).toMatchObject([{ code: 'E_STATE_MACHINE', outcome: 'not-applied' }]);
    await cluster.run(space.execute('ann', harmless));
    expect(states(cluster)).toHaveLength(3);
  });
});
