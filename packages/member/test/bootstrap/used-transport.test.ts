import { expect, test, vi } from 'vitest';
import { Cluster } from '../fixtures/cluster.ts';

test('a member that is given the transport of another member fails, and leaves that transport open', async () => {
  const cluster = new Cluster({}, ['a']);
  const transport = cluster.network.transport('memory://shared');
  const close = vi.spyOn(transport, 'close');
  await cluster.open('a', { transport });
  await expect(cluster.open('b', { transport })).rejects.toThrow('E_USAGE: the option "transport"');
  expect(close).not.toHaveBeenCalled();
});
