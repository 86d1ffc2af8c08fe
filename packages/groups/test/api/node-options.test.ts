import { expect, onTestFinished, test, vi } from 'vitest';
import { counter, TestCluster } from '../support/cluster.ts';

test.each([
  [{ machines: {} }, 'nothing to run'],
  [{ machines: { room: { name: 'room', initial: {} } } }, 'machines.room'],
  [{ machines: { room: { name: 'room', apply() {}, snapshot() {} } } }, 'each group needs its own'],
  [{ machines: { room: null } }, 'machines.room'],
  [{ region: '' }, 'region is'],
  [{ state: counter }, 'unknown option state'],
  [{ limits: { inFlightBytes: 0 } }, 'inFlightBytes'],
  [{ limits: { commandBytes: 2 ** 24 + 1 } }, 'commandBytes'],
  [{ limits: { commandBytes: 2 ** 24, peerQueueBytes: 2 ** 25 } }, 'peerQueueBytes'],
  [{ storage: { open() {}, close() {} } }, 'createReplica'],
])('openNode refuses %j', async (options, text) => {
  await expect(TestCluster.start({ nodes: { n1: options as never } })).rejects.toMatchObject({
    code: 'E_USAGE',
    message: expect.stringContaining(text),
  });
});

test('an exception from onEvent does not stop the node', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  let thrown = 0;
  const onEvent = ({ group }: { group?: string }): void => {
    if (group === 'a' && thrown++ === 0) throw new Error('expected by this test');
  };
  const cluster = await TestCluster.start({ nodes: { n1: { onEvent } } });
  const group = await cluster.run(cluster.node('n1').createGroup('a', { machine: 'counter' }));
  expect(await cluster.run(group.execute(1))).toBe(1);
  expect(thrown).toBeGreaterThan(1);
  expect(warn.mock.calls).toEqual([['onEvent threw Error: expected by this test', 'QuorateWarning']]);
});

test('addNode refuses a URL beyond loopback without protection, as addMember does', async () => {
  const cluster = await TestCluster.start({ nodes: { n1: {} } });
  const added = cluster.node('n1').addNode({ name: 'n2', peerUrls: ['tcp://192.0.2.1:7001'] });
  await expect(cluster.run(added)).rejects.toThrow('is not a loopback address');
});
