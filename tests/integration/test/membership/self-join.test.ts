import { runtimeCodec } from '@quorate/codec-protobuf';
import { failure } from '@quorate/interface';
import type { Storage } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { memoryMedium, memoryStorage } from '@quorate/storage-memory';
import { zab } from '@quorate/zab';
import { describe, expect, test } from 'vitest';
import { counter, protocols, urlOf, withMembers } from '../fixtures/virtual-members.ts';
import type { Counter, CounterOptions, VirtualMembers } from '../fixtures/virtual-members.ts';

const allowing = (): CounterOptions => ({ allowJoin: true });
const totalAt = (member: Counter): Promise<number> => member.read(({ total }) => total, { timeoutMs: 30_000 });

/** Returns the members' names, with a question mark after those of learners. */
async function namesAt(member: Counter): Promise<string> {
  const { members, learners } = await member.listMembers();
  return members
    .map(({ id, name }) => (learners.includes(id) ? `${name}?` : name))
    .toSorted()
    .join(' ');
}

/** Returns the storage of `name`, in which `method` fails, so that the start ends at that point. */
function failingAt(cluster: VirtualMembers, name: string, method: 'rememberGenesis' | 'open'): Storage {
  const medium = memoryMedium();
  cluster.media.set(name, medium);
  const fail = (_argument: unknown, done: (problem: unknown) => void): void => done(failure('E_IO', 'the process dies here', 74));
  return Object.assign(memoryStorage({ medium, host: cluster.host }), { [method]: fail });
}

describe.each(protocols)('%s', (_name, core) => {
  test('a member joins through a follower, from a snapshot, and restarts with the same options', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower } = await cluster.found(() => ({ allowJoin: true, snapshotCount: 5 }));
      for (let i = 0; i < 29; i++) await cluster.at(leader).execute(1);
      const joined = await cluster.join('n4', follower);
      expect(await totalAt(joined)).toBe(30);
      expect(await namesAt(joined)).toBe('n1 n2 n3 n4');
      await joined.close();
      await cluster.at(follower).close();
      // The member that it asked is down, and a majority of four needs its vote.
      expect(await (await cluster.join('n4', follower)).execute(1, { timeoutMs: 30_000 })).toBe(31);
    }));

  test('several join at once, before the first member has started', () =>
    withMembers(core, async (cluster) => {
      const joining = ['n2', 'n3', 'n4', 'n5'].map((name) => cluster.join(name, name === 'n5' ? 'n2' : 'n1', allowing()));
      await cluster.pass(1000);
      const first = await cluster.open('n1', allowing());
      for (const member of await Promise.all(joining)) expect(await totalAt(member)).toBe(0);
      expect(await namesAt(first)).toBe('n1 n2 n3 n4 n5');
    }));

  test('of two that join under one name, one is refused', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower } = await cluster.found(allowing);
      const twin = { members: { n4: urlOf('twin') }, storage: memoryStorage({ host: cluster.host }) };
      const results = await Promise.allSettled([cluster.join('n4', leader), cluster.join('n4', follower, twin)]);
      expect(results.filter(({ status }) => status === 'rejected')).toMatchObject([{ reason: { code: 'E_MEMBER_EXISTS' } }]);
      await totalAt(cluster.at('n4'));
      expect(await namesAt(cluster.at('n4'))).toBe('n1 n2 n3 n4');
    }));

  test('a start that ends halfway can be repeated, and keeps its id', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower } = await cluster.found(allowing);
      const ids = async (): Promise<number[]> => (await cluster.at(leader).listMembers()).members.map(({ id }) => id);
      await expect(cluster.join('n4', leader, { storage: failingAt(cluster, 'n4', 'rememberGenesis') })).rejects.toThrow(/dies/u);
      const before = await ids();
      await expect(cluster.join('n4', follower, { storage: failingAt(cluster, 'n4', 'open') })).rejects.toThrow(/dies/u);
      cluster.connect('cut', 'n4');
      await (await cluster.join('n4', follower)).close();
      expect(await namesAt(cluster.at(leader))).toBe('n1 n2 n3 n4?');
      cluster.connect('heal', 'n4');
      expect(await totalAt(await cluster.join('n4', follower))).toBe(1);
      expect(await ids()).toEqual(before);
    }));

  test('a learner that loses its storage before it has a vote joins again', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower } = await cluster.found(allowing);
      cluster.connect('cut', 'n4', [leader]);
      const first = await cluster.join('n4', follower);
      await cluster.until(() => first.status().links.length === 2);
      await first.close();
      cluster.media.delete('n4');
      cluster.connect('heal', 'n4');
      const second = await cluster.join('n4', follower);
      expect(await totalAt(second)).toBe(1);
      expect(second.status().identity?.member).not.toBe(first.status().identity?.member);
      expect(await namesAt(second)).toBe('n1 n2 n3 n4');
    }));

  test('an empty storage gets neither the name nor the URL of a voter, until that is removed', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower, other } = await cluster.found(allowing);
      await cluster.at(other).close();
      cluster.media.delete(other);
      const id = cluster.at(other).status().identity?.member ?? 0;
      const refusal = new RegExp(`^E_MEMBER_EXISTS: .*the voter ${other} .*removeMember\\(${id}\\)`, 'u');
      await expect(cluster.join(other, follower)).rejects.toThrow(refusal);
      await expect(cluster.join(other, follower, { members: { [other]: urlOf('elsewhere') } })).rejects.toThrow(refusal);
      await expect(cluster.join('n4', follower, { members: { n4: urlOf(other) } })).rejects.toThrow(refusal);
      await cluster.at(leader).removeMember(id);
      expect(await totalAt(await cluster.join(other, follower))).toBe(1);
      expect(await namesAt(cluster.at(leader))).toBe('n1 n2 n3');
    }));

  test('a joiner that gives up while there is no quorum is not added later', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower } = await cluster.found(allowing);
      cluster.connect('cut', follower);
      await expect(cluster.join('n4', follower, { joinTimeoutMs: 6000 })).rejects.toThrow(/^E_CLUSTER_STATE: .*E_NO_QUORUM/u);
      cluster.connect('heal', follower);
      await cluster.pass(3000);
      expect(await namesAt(cluster.at(leader))).toBe('n1 n2 n3');
    }));
});

test('a joiner passes over a silent member after a second', () =>
  withMembers(raft as never, async (cluster) => {
    const { leader } = await cluster.found(allowing);
    const transport = cluster.network.transport();
    const setPeers = transport.setPeers.bind(transport);
    transport.setPeers = (peers) => setPeers(peers.filter(({ urls }) => urls[0] !== urlOf('silent')));
    const startMs = cluster.host.monotonicMs();
    await cluster.join('n4', leader, { join: [urlOf('silent'), urlOf(leader)], joinTransport: transport });
    expect(cluster.host.monotonicMs() - startMs).toBeGreaterThan(1000);
    expect(cluster.host.monotonicMs() - startMs).toBeLessThan(3000);
  }));

test('a joiner that does not fit is refused at once, and nothing is added', () =>
  withMembers(raft as never, async (cluster) => {
    const state = { ...counter, version: 2, upgrade: () => undefined };
    await cluster.found((name) => ({
      allowJoin: name !== 'n3',
      token: 'blue',
      state,
      clientTransport: cluster.network.transport(urlOf(`clients-of-${name}`)),
    }));
    const fitting = { token: 'blue', state };
    const startMs = cluster.host.monotonicMs();
    for (const [asked, options, refusal] of [
      ['n3', {}, /^E_PERMISSION: cannot join through memory:\/\/n3: n3 does not let .*allowJoin: true/u],
      ['clients-of-n1', {}, /^E_PROTOCOL: .*for native clients/u],
      ['n1', { token: 'green' }, /^E_CLUSTER_ID: (?!.*blue).*"token"/u],
      ['n1', { core: zab() as never }, /^E_PROTOCOL: .*runs raft/u],
      ['n1', { state: { ...state, name: 'other' } }, /^E_SERVICE/u],
      ['n1', { state: counter }, /^E_VERSION/u],
      [
        'n1',
        { members: { n4: 'tcp://192.0.2.1:7001' }, insecure: true },
        /^E_USAGE: .*n1 does not accept .*not a loopback address/u,
      ],
      ['n1', { existing: true }, /^E_USAGE: .*"join" and "existing"/u],
      ['n1', { joinTransport: undefined as never }, /^E_USAGE: .*"joinTransport"/u],
      ['n4', {}, /^E_USAGE: .*another member/u],
    ] as const)
      await expect(cluster.join('n4', asked, { ...fitting, ...options })).rejects.toThrow(refusal);
    expect(cluster.host.monotonicMs()).toBe(startMs);
    expect(await namesAt(cluster.at('n1'))).toBe('n1 n2 n3');
    const join = ['n9', 'n3', 'n4', 'n2'].map(urlOf);
    expect(await totalAt(await cluster.join('n4', '', { ...fitting, join }))).toBe(1);
  }));

test('at most eight members wait for their vote', () =>
  withMembers(raft as never, async (cluster) => {
    await cluster.found(allowing);
    const attempts = Array.from({ length: 20 }, (_, i) =>
      cluster
        .join(`j${i}`, `n${(i % 2) + 1}`, { storage: failingAt(cluster, `j${i}`, 'open'), joinTimeoutMs: 4000 })
        .catch(String),
    );
    const texts = (await Promise.all(attempts)).map(String);
    expect(texts.filter((text) => text.includes('dies'))).toHaveLength(8);
    expect(texts.filter((text) => text.includes('8 members are still joining'))).toHaveLength(12);
    const { learners } = await cluster.at('n1').listMembers();
    expect(learners).toHaveLength(8);
    await cluster.at('n1').removeMember(learners[0] ?? 0);
    expect(await totalAt(await cluster.join('n4', 'n1'))).toBe(1);
  }));

test('a member of an older release is named as such', () =>
  withMembers(raft as never, async (cluster) => {
    const transport = cluster.network.transport(urlOf('n1'));
    const start = transport.start.bind(transport);
    transport.start = (handlers, done) => {
      const hello = runtimeCodec.encode({ ...runtimeCodec.decode(handlers.hello), features: undefined } as never);
      start({ ...handlers, hello, admit: () => ({ peer: 0, kind: 'client', incarnation: 0 }) }, done);
    };
    await cluster.open('n1', { transport });
    await expect(cluster.join('n2', 'n1')).rejects.toThrow(/^E_VERSION: .*n1 runs Preview 7 or earlier/u);
  }));
