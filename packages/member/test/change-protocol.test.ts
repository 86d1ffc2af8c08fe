import { runtimeCodec } from '@quorate/codec-protobuf';
import type { Core, CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { envelopeKinds } from '@quorate/replica/internal';
import { memoryMedium, memoryStorage } from '@quorate/storage-memory';
import { zab } from '@quorate/zab';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Cluster, collect, protocols, totals } from './fixtures/cluster.ts';

const all = () => protocols.map(([, core]) => core());

async function started(options = {}, optionsOf?: (name: string) => object) {
  const cluster = await new Cluster({ protocols: all(), ...options }).start(optionsOf);
  const [leader, follower, other] = await cluster.roles();
  await cluster.execute(leader, { add: 1 });
  const change = (to: string, more?: object, at = leader) => cluster.world.run(cluster.get(at).changeProtocol(to, more));
  const totalAt = (name: string) => cluster.world.run(cluster.get(name).read(({ total }) => total, { timeoutMs: 20_000 }));
  return { cluster, leader, follower, other, change, totalAt };
}

/** Lets a test act around the first seal that a core is given. `repeat` proposes the previous command once more. */
function aroundSeal<M>(
  kind: CoreKind<M>,
  act: (tools: { core: Core<M>; now: number; repeat: () => void; seal: () => void }) => void,
) {
  let isDone = false;
  const create: CoreKind<M>['create'] = (setup) => {
    const core = kind.create(setup);
    let repeatAt: (now: number) => void;
    const step: Core<M>['step'] = (input, now) => {
      const isSeal = input.type === 'propose' && input.run.body[0]?.[1] === envelopeKinds.seal;
      if (input.type === 'propose' && !isSeal)
        repeatAt = (later) => core.step({ ...input, run: { ...input.run, firstId: 1e6 } }, later);
      if (!isSeal || isDone) return core.step(input, now);
      isDone = true;
      const repeat = () => repeatAt(now);
      return act({ core, now, repeat, seal: () => core.step(input, now) });
    };
    return { ...core, step };
  };
  return { ...kind, create };
}

/** Replaces some methods of a core. */
function altered<M>(kind: CoreKind<M>, methods: (core: Core<M>) => Partial<Core<M>>): CoreKind<M> {
  const create: CoreKind<M>['create'] = (setup) => {
    const core = kind.create(setup);
    return { ...core, ...methods(core) };
  };
  return { ...kind, create };
}

describe.each(protocols)('from %s', (from, core) => {
  const to = from === 'zab' ? 'multi-paxos' : 'zab';

  test('events, client sessions, command ids and rising tokens are kept, there and back', async () => {
    const { cluster, follower, change } = await started({ core: core() });
    const tokens: number[] = [];
    for (const member of cluster.members.values()) void member.whileLeader(({ token }) => tokens.push(token));
    const events = collect(cluster.get(follower).events());
    const client = cluster.connect([follower]);
    for (const target of [to, from]) {
      await cluster.world.run(cluster.get(follower).execute({ add: 10 }, { id: 'once' }));
      await cluster.execute(client, { add: 1 });
      const seen = tokens.length;
      await change(target, {}, follower);
      await cluster.world.until(() => tokens.length > seen);
    }
    await cluster.execute(client, { add: 1 });
    expect([totals(events).filter((total) => total > 1), events.end, cluster.errors]).toEqual([[11, 12, 13, 14], undefined, []]);
    expect(tokens).toEqual([...new Set(tokens)].toSorted((a, b) => a - b));
    expect(cluster.get(follower).status()).toMatchObject({ protocol: from, sessions: 1 });
  });

  test('the leader converts last, no member needs a snapshot, and the announcements end', async () => {
    const converted: string[] = [];
    const encode = vi.spyOn(runtimeCodec, 'encode');
    onTestFinished(() => encode.mockRestore());
    const { cluster, leader, change } = await started({ core: core() }, (name) => ({
      onEvent: ({ text }: { text?: string }) =>
        /protocol has changed|waiting for a snapshot/u.test(text ?? '') && converted.push(name),
    }));
    await change(to);
    await cluster.world.advance(3000);
    expect(converted.slice(2)).toEqual([leader]);
    expect(encode).toHaveBeenCalledWith({ kind: 'era' });
    encode.mockClear();
    await cluster.world.advance(3000);
    expect(encode).not.toHaveBeenCalledWith({ kind: 'era' });
  });

  test('a command that is committed after the seal is void, also after a restart', async () => {
    const { cluster, follower, change, totalAt } = await started({
      core: aroundSeal(core(), ({ seal, repeat }) => [seal(), repeat()]),
    });
    await change(to);
    expect(await totalAt(follower)).toBe(1);
    cluster.crash(follower);
    await cluster.open(follower);
    expect([await totalAt(follower), cluster.get(follower).status().counters.applied < 20]).toEqual([1, true]);
  });

  test('a seal at another index than the leader has checked is skipped, and proposed again', async () => {
    const { cluster, follower, change, totalAt } = await started({
      core: aroundSeal(core(), ({ seal, repeat }) => [repeat(), seal()]),
    });
    await change(to);
    expect([await totalAt(follower), cluster.get(follower).status().protocol, cluster.errors]).toEqual([2, to, []]);
  });

  test('a member that the seal does not reach serves no stale read', async () => {
    const { cluster, leader, follower, change, totalAt } = await started({
      core: aroundSeal(core(), ({ seal }) => [cluster.isolate(follower), seal()]),
    });
    await change(to);
    await cluster.execute(leader, { add: 1 });
    cluster.isolate(follower, 'heal');
    expect(await totalAt(follower)).toBe(2);
  });
});

test('a command that the old core still holds is applied by the new core', async () => {
  let holdsNext = false;
  const core = altered(raft(), (inner) => ({
    step: (input, now) => (holdsNext && input.type === 'propose' ? void (holdsNext = false) : inner.step(input, now)),
  }));
  const { cluster, follower, change, totalAt } = await started({ core });
  holdsNext = true;
  const held = cluster.get(follower).execute({ add: 1 });
  await cluster.world.until(() => !holdsNext);
  await change('zab');
  expect([await cluster.world.run(held), await totalAt(follower)]).toEqual([2, 2]);
});

test('a member that has missed the seal does not repeat its command, which the snapshot contains', async () => {
  let holdsNext = false;
  let release: ((now: number) => void) | undefined;
  let frozen: string | undefined;
  // The leader appends the command just before the seal. From then on, the follower's core learns nothing, not even of a lost leader.
  const coreOf = (name: string) =>
    altered(raft(), (inner) => ({
      step(input, now) {
        if (holdsNext && input.type === 'propose') [holdsNext, release] = [false, (later) => inner.step(input, later)];
        else if (frozen !== name) inner.step(input, now);
      },
      drain: (now) => ({ ...inner.drain(now), ...(frozen === name && { nextDeadline: Infinity }) }),
    }));
  const { cluster, follower, change, totalAt } = await started({}, (name) => ({
    core: aroundSeal(coreOf(name), ({ seal, now }): void => {
      frozen = follower;
      release?.(now);
      seal();
    }),
  }));
  holdsNext = true;
  const outcome = cluster
    .get(follower)
    .execute({ add: 1 }, { timeoutMs: 60_000 })
    .catch((error: unknown) => error);
  await cluster.world.until(() => !holdsNext);
  await change('zab');
  expect(await cluster.world.run(outcome)).toMatchObject({ outcome: 'unknown' });
  expect(await totalAt(follower)).toBe(2);
});

test('a member that has missed the seal gives the new core the configuration of the snapshot that it downloads', async () => {
  const { cluster, leader, follower, change, totalAt } = await started();
  cluster.crash(follower);
  await change('zab', { without: [follower] });
  await cluster.world.run(cluster.get(leader).addMember({ name: 'd', peerUrls: ['memory://d'], learner: true }));
  await cluster.execute(leader, { add: 1 });
  for (const member of cluster.members.values()) await cluster.world.run(member.snapshot());
  const baseAt = vi.fn<NonNullable<CoreKind<never>['baseAt']>>(zab().baseAt);
  await cluster.open(follower, { protocols: [{ ...zab(), baseAt }] });
  expect(await totalAt(follower)).toBe(2);
  expect(baseAt.mock.calls[0]?.[1]).toEqual(cluster.get(leader).status().config);
});

test('a read whose index lies beyond the seal is confirmed again by the new core', async () => {
  const seen = { isArmed: false, newReads: 0 };
  const core = altered(raft(), (inner) => ({
    drain(now) {
      const effects = inner.drain(now);
      if (!seen.isArmed || effects.reads.length === 0) return effects;
      seen.isArmed = false;
      return { ...effects, reads: effects.reads.map((read) => ({ ...read, index: 1000 })) };
    },
  }));
  const next = altered(zab(), (inner) => ({
    step(input, now) {
      if (input.type === 'read') seen.newReads += 1;
      inner.step(input, now);
    },
  }));
  const { cluster, change, totalAt } = await started({}, (name) => (name === 'c' ? { core, protocols: [next] } : {}));
  // This read lets the barrier of the first election pass.
  await totalAt('c');
  seen.isArmed = true;
  const read = cluster.get('c').read(() => seen.newReads);
  await cluster.world.until(() => !seen.isArmed);
  await change('zab', {}, 'a');
  expect(await cluster.world.run(read)).toBeGreaterThan(0);
});

test('a configuration that is chosen after the seal is void', async () => {
  const core = aroundSeal(multiPaxos(), ({ seal, core: inner, now }) => {
    seal();
    const { config } = inner.status();
    const members = [...config.members, { id: 9, name: 'd', peerUrls: ['memory://d'], diskId: '' }];
    inner.step({ type: 'reconfigure', change: { ...config, learners: [9], members }, expectedId: config.id }, now);
  });
  const { cluster, change } = await started({ core });
  await change('raft');
  for (const member of cluster.members.values()) expect(member.status().config).toMatchObject({ id: 1, learners: [] });
});

test('a membership change that is requested during the seal takes effect in the new protocol', async () => {
  let adding!: Promise<unknown>;
  const add = () => (adding = cluster.get(leader).addMember({ name: 'd', peerUrls: ['memory://d'], learner: true }));
  const { cluster, leader, change } = await started({ core: aroundSeal(raft(), ({ seal }) => [seal(), add()]) });
  await change('zab');
  await cluster.world.run(adding);
  expect(cluster.get(leader).status().core?.config.learners).toHaveLength(1);
});

test.each([
  ['lacks the core', 'zab', { protocols: [] }, /E_PROTOCOL: c cannot run zab: it has only raft.* open that member/u],
  [
    'has a core without baseAt',
    'zab',
    { protocols: [{ ...zab(), baseAt: undefined }] },
    /E_PROTOCOL: .* of c .* Implement baseAt/u,
  ],
  ['has an older core', 'zab', { protocols: [{ ...zab(), formatVersion: 0 }] }, /E_VERSION: the zab core of c/u],
  ['has other quorums', 'multi-paxos', { protocols: [multiPaxos({ q1Size: 3, q2Size: 1 })] }, /of c has q1Size=3,q2Size=1/u],
])('a change is refused, and nothing is stored, if a member %s', async (_, to, options, message) => {
  const { cluster, change } = await started({}, (name) => (name === 'c' ? options : {}));
  await expect(change(to, {}, 'a')).rejects.toMatchObject({ message: expect.stringMatching(message), outcome: 'not-applied' });
  cluster.crash('b');
  await expect(cluster.open('b', { core: zab() })).rejects.toThrow('E_PROTOCOL');
});

test('a core that does not state its quorum sizes is not compared with the others', async () => {
  const silent = { protocols: [{ ...multiPaxos(), quorumSizes: undefined }] };
  const { cluster, change, totalAt } = await started({}, (name) => (name === 'c' ? silent : {}));
  await change('multi-paxos', {}, 'a');
  expect([await totalAt('c'), cluster.errors]).toEqual([1, []]);
});

test('a change is refused if the options of a member need the old protocol', async () => {
  const { change } = await started({ core: multiPaxos(), readFrom: 'quorum' });
  await expect(change('raft')).rejects.toThrow('raft reads only through its leader');
});

test('a missing member is named, and one that was excused but lacks the core says what it needs', async () => {
  const { cluster, follower, change, totalAt } = await started();
  cluster.crash(follower);
  await expect(change('zab')).rejects.toThrow(new RegExp(`E_UNAVAILABLE.* not connected to ${follower}`, 'u'));
  await expect(change('zab', { without: ['x'] })).rejects.toThrow('there is no member "x"');
  await change('zab', { without: [follower] });
  await cluster.open(follower, { protocols: [] });
  await cluster.world.until(() => cluster.errors.length > 0);
  expect(cluster.errors).toEqual([expect.stringContaining('with the core in "protocols"')]);
  cluster.crash(follower);
  await cluster.open(follower);
  expect(await totalAt(follower)).toBe(1);
});

test('a change is refused if the target would have no quorum without an excused member', async () => {
  const { cluster, follower, change } = await started({ protocols: [multiPaxos({ q1Size: 3, q2Size: 1 })] });
  cluster.crash(follower);
  await expect(change('multi-paxos', { without: [follower] })).rejects.toThrow('E_NO_QUORUM');
});

test('a change is refused during a membership change', async () => {
  const { cluster, leader, change } = await started();
  await cluster.world.run(cluster.get(leader).addMember({ name: 'd', peerUrls: ['memory://d'] }));
  await expect(change('zab', { without: ['d'] })).rejects.toThrow(/E_CHANGE_IN_PROGRESS.* Let d finish, or remove/u);
  await cluster.world.run(cluster.get(leader).removeMember('d'));
  await change('zab');
});

test('a member does not restart with other quorum sizes than those of the change', async () => {
  const { cluster, follower, change, totalAt } = await started();
  await change('multi-paxos');
  await totalAt(follower);
  cluster.crash(follower);
  await expect(cluster.open(follower, { core: multiPaxos({ q1Size: 3, q2Size: 1 }) })).rejects.toThrow('with majority quorums');
});

test('a storage without unbindProtocol restarts with its first protocol as the core', async () => {
  const medium = memoryMedium();
  const cluster = new Cluster({ protocols: [zab()] }, ['a']);
  const open = () =>
    cluster.open('a', {
      storage: Object.assign(memoryStorage({ host: cluster.world.host(), medium }), { unbindProtocol: undefined }),
    });
  const member = await open();
  await cluster.world.run(member.changeProtocol('zab').then(() => member.close()));
  expect((await open()).status()).toMatchObject({ protocol: 'zab', identity: { protocol: 'zab' } });
});

test.each(['first', 'later'])(
  'no cluster is forced, and the member still serves, if its %s protocol has fixed members',
  async (which) => {
    const fixed = { ...zab(), abilities: { ...zab().abilities, reconfigure: false } };
    const { cluster, follower, change, totalAt } = await started(which === 'first' ? { core: fixed } : { protocols: [fixed] });
    await change('zab');
    await totalAt(follower);
    cluster.crash(follower);
    await expect(cluster.open(follower, { forceNewCluster: true })).rejects.toThrow('zab cannot change its members');
    await cluster.open(follower);
    expect(await totalAt(follower)).toBe(1);
  },
);
