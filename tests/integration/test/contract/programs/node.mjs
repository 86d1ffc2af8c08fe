import assert from 'node:assert/strict';
import { openNode } from '@quorate/server';
import { commonOptions, flag, patiently, run, state, stateCalls } from './embedding.mjs';

const value = { apply: (_, record) => (record === null ? { delete: true } : { record }) };
const start = () => openNode({ ...commonOptions(), machine: flag('name'), machines: { state }, records: { value } });

const inGroup = (node) => ({
  ...stateCalls(node.group('records', { machine: 'state' })),
  prepare: async () => void (await node.createGroup('records', { machine: 'state', ...patiently })),
  backup: ({ file, options }) => node.backupGroup('records', file, options),
});

function inSpace(node) {
  const open = () => node.createSpace('records', { records: 'value', ...patiently });
  return {
    prepare: async () => void (await open()),
    backup: ({ file }) => node.backupSpaces(file, patiently),
    async token() {
      const space = await open();
      await space.execute('a', 'token', patiently);
      return (await space.read('a', patiently)).version;
    },
    async change(changes) {
      const space = await open();
      await node.transact(
        changes.map(([key, record]) => space.step(key, record)),
        patiently,
      );
    },
    async count(consistency) {
      let count = 0;
      for await (const _ of (await open()).scan({ consistency, ...patiently })) count++;
      return count;
    },
  };
}

await run({
  async restore(file) {
    const node = await start();
    if (flag('keep-in') === 'group') await node.restoreGroup('records', file, { machine: 'state' });
    else await node.restoreSpaces(file);
    await node.close();
  },
  async open() {
    const node = await start();
    return {
      ...(flag('keep-in') === 'group' ? inGroup(node) : inSpace(node)),
      health: async () =>
        assert.ok((await node.listNodes()).some(({ name, machines }) => name === flag('name') && machines.length > 0)),
      'status.json': async () => ({ members: await node.listNodes(), memory: node.status().memory }),
      metrics: () => node.metrics(),
      add: (added) => node.addNode(added, patiently),
    };
  },
});
