import { runtimeCodec } from '@quorate/codec-protobuf';
import type { Hello } from '@quorate/runtime';
import { raft } from '@quorate/raft';
import { describe, expect, test } from 'vitest';
import { protocols, urlOf, withMembers } from '../fixtures/virtual-members.ts';

const learner = { joinAsLearner: true };

describe.each(protocols)('%s', (_name, core) => {
  test('a member that joins as a learner stays one, also after a restart, until it is promoted', () =>
    withMembers(core, async (cluster) => {
      const { follower } = await cluster.found(() => ({ allowJoin: true }));
      const n4 = async () => (await cluster.at(follower).peers()).at(-1);
      expect(await (await cluster.join('n4', follower, learner)).read(({ total }) => total)).toBe(1);
      await cluster.at('n4').close();
      await cluster.join('n4', follower, learner);
      await cluster.pass(2500);
      expect(await n4()).toMatchObject({ name: 'n4', role: 'learner', lag: 0 });
      await cluster.at('n4').promoteMember((await n4())?.id ?? 0);
      await cluster.at('n4').close();
      expect((await (await cluster.join('n4', follower, learner)).listMembers()).voters).toHaveLength(4);
    }));
});

test('a learner does not take a place that would make it a voter', () =>
  withMembers(raft as never, async (cluster) => {
    const n1 = await cluster.open('n1', { allowJoin: true });
    const { learners } = await n1.addMember({ name: 'n2', peerUrls: [urlOf('n2')] });
    await expect(cluster.join('n2', 'n1', learner)).rejects.toThrow(/^E_MEMBER_EXISTS: .*added to become a voter/u);
    await n1.removeMember(learners[0] ?? 0);
    const n2 = await cluster.join('n2', 'n1', learner);
    expect((await n2.listMembers()).learners).toHaveLength(1);
  }));

test('a member that does not announce learners adds nobody', () =>
  withMembers(raft as never, async (cluster) => {
    const transport = cluster.network.transport(urlOf('n1'));
    const start = transport.start.bind(transport);
    transport.start = (handlers, done) => {
      const hello = runtimeCodec.decode(handlers.hello) as Required<Hello>;
      const features = { ...hello.features, own: hello.features.own & ~(1 << 4) };
      start({ ...handlers, hello: runtimeCodec.encode({ ...hello, features }) }, done);
    };
    const n1 = await cluster.open('n1', { transport, allowJoin: true });
    await expect(cluster.join('n2', 'n1', learner)).rejects.toThrow(/^E_VERSION: .*would make this one a voter/u);
    expect((await n1.listMembers()).members).toHaveLength(1);
  }));

test('a learner is refused without allowJoin, and by a core without membership changes', () =>
  withMembers(raft as never, async (cluster) => {
    await cluster.open('n1', {});
    await expect(cluster.join('n2', 'n1', learner)).rejects.toThrow('E_PERMISSION');
    const core = { ...raft(), abilities: { ...raft().abilities, reconfigure: false } } as never;
    await cluster.open('n3', { core, allowJoin: true });
    await expect(cluster.join('n4', 'n3', learner)).rejects.toThrow(/^E_USAGE: .*does not support membership changes/u);
  }));
