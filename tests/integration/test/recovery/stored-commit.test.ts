import { describe, expect, test } from 'vitest';
import { protocols, withMembers } from '../fixtures/virtual-members.ts';
import type { VirtualMembers } from '../fixtures/virtual-members.ts';

const names = ['n1', 'n2', 'n3'];

function batches(cluster: VirtualMembers): number[] {
  return names.map((name) => Number(cluster.at(name).status().journal['batches'] ?? expect.unreachable()));
}

describe.each(protocols)('the commit index under %s', (_, protocol) => {
  test('costs a busy member no write, and an idle member one besides that of its last hash', () =>
    withMembers(protocol, async (cluster) => {
      const { leader } = await cluster.found();
      await cluster.pass(2000);
      const before = batches(cluster);
      for (let i = 0; i < 20; i++) await Promise.all([cluster.at(leader).execute(1), cluster.pass(150)]);
      expect(batches(cluster)).toEqual(before.map((count) => count + 20));
      // After 10 s the leader records the time.
      await cluster.pass(9000);
      expect(batches(cluster)).toEqual(before.map((count) => count + 22));
    }));

  test('is stored at once after a membership change', () =>
    withMembers(protocol, async (cluster) => {
      const { leader, follower } = await cluster.found();
      await cluster.at(leader).removeMember(cluster.at(follower).status().identity?.member ?? 0);
      await cluster.pass(1);
      const position = names.indexOf(leader);
      const before = batches(cluster)[position];
      await cluster.pass(2000);
      expect(batches(cluster)[position]).toBe(before);
    }));

  test('is stored by a graceful shutdown', () =>
    withMembers(protocol, async (cluster) => {
      const { follower } = await cluster.found();
      await cluster.at(follower).execute(4);
      await cluster.at(follower).close();
      cluster.connect('cut', follower);
      const alone = await cluster.openFounder(follower);
      expect(await alone.read(({ total }) => total, { consistency: 'local' })).toBe(5);
    }));
});
