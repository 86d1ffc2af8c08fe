import { defineState, openNode } from '@quorate/server';
import { testNodes } from '@quorate/testing';
import { expect, test } from 'vitest';

const limit = ({ today }) => today.limit;
const look = ({ today }) => [typeof today.constructor, 'toString' in today, 'limit' in today];
const mutations = { limit, look, reset: (state) => void (state.today = { spent: 0 }) };
const budget = (today: object) => defineState({ name: 'budget', initial: { today }, mutations, queries: { limit, look } });

test('a group hides inherited names and refuses to read a lost field, also at a node without a replica', async () => {
  let app = budget({ spent: 0, limit: 100 });
  const open = (parts) => openNode({ ...parts, machines: { app }, onEvent() {} });
  await using cluster = await testNodes({ size: 2, open });
  const groups = () => Object.values(cluster.nodes).map((node) => node.group('g', { machine: 'app' }));
  const deploy = async (today: object) => {
    app = budget(today);
    for (const [name, node] of Object.entries(cluster.nodes)) {
      await node.close();
      await cluster.restart(name);
      await node.ready();
    }
  };
  await (await cluster.nodes.n1.createGroup('g', { machine: 'app', placement: { replicas: 1 } })).execute({ type: 'limit' });
  await deploy({ spent: 0 });
  await groups()[0].execute({ type: 'reset' });
  await deploy({ spent: 0, limit: 100 });
  for (const group of groups()) {
    await expect(group.execute({ type: 'limit' })).rejects.toThrow('state.today.limit = 100');
    await expect(group.read({ type: 'limit' })).rejects.toThrow('state.today.limit = 100');
    for (const call of [() => group.execute({ type: 'look' }), () => group.read({ type: 'look' }), () => group.read(look)])
      expect(await call()).toEqual(['undefined', false, false]);
  }
});
