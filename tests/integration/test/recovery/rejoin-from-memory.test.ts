import { memoryStorage } from '@quorate/storage-memory';
import { describe, expect, test } from 'vitest';
import { protocols, urlOf, withMembers } from '../fixtures/virtual-members.ts';
import type { CounterOptions, VirtualMembers } from '../fixtures/virtual-members.ts';

const inMemory = ({ host, network }: VirtualMembers): CounterOptions => ({
  storage: memoryStorage({ host }),
  joinTransport: () => network.transport(),
});
const idOf = (cluster: VirtualMembers, name: string) => cluster.at(name).status().identity?.member;

describe.each(protocols)('%s', (_name, core) => {
  test('a member returns under a new id as often as it restarts, and votes once it is ready', () =>
    withMembers(core, async (cluster) => {
      await cluster.found(() => inMemory(cluster));
      const ids = new Set(['n1', 'n2', 'n3'].map((name) => idOf(cluster, name)));
      for (const name of ['n1', 'n1', 'n2', 'n3', 'n1']) {
        await cluster.at(name).close();
        const member = await cluster.openFounder(name, inMemory(cluster));
        await member.ready();
        const { config, identity } = member.status();
        expect(config).toMatchObject({ voters: expect.arrayContaining([identity?.member]) });
        expect([config.voters.length, config.next]).toEqual([3, undefined]);
        ids.add(identity?.member);
        await member.execute(1);
      }
      expect(ids.size).toBe(8);
      expect(await cluster.at('n2').read(({ total }) => total)).toBe(6);
      expect(cluster.log.filter((line) => /failed: |ignored/u.test(line))).toEqual([]);
    }));

  test('a cluster of two refuses at once', () =>
    withMembers(core, async (cluster) => {
      const open = (name: string) => cluster.open(name, { members: { n1: urlOf('n1'), n2: urlOf('n2') }, ...inMemory(cluster) });
      await open('n1');
      await (await open('n2')).execute(1, { timeoutMs: 30_000 });
      await cluster.at('n2').close();
      const startMs = cluster.host.monotonicMs();
      await expect(open('n2')).rejects.toThrow(/^E_MEMBER_WIPED: .* a cluster of 2 voters needs all of them.* stop all members/u);
      expect(cluster.host.monotonicMs() - startMs).toBeLessThan(1000);
      await cluster.at('n1').close();
      await open('n1');
      expect(await (await open('n2')).execute(1, { timeoutMs: 30_000 })).toBe(1);
    }));

  test('two members that restart together do not outvote the third', () =>
    withMembers(core, async (cluster) => {
      await cluster.found(() => inMemory(cluster));
      await Promise.all([cluster.at('n1').close(), cluster.at('n2').close()]);
      const results = await Promise.allSettled(['n1', 'n2'].map((name) => cluster.openFounder(name, inMemory(cluster))));
      for (const result of results)
        expect(String(Reflect.get(result, 'reason'))).toMatch(
          /E_MEMBER_WIPED: .*cannot take it back.*E_NO_QUORUM.* stop all members/u,
        );
      expect(await cluster.at('n3').read(({ total }) => total, { consistency: 'local' })).toBe(1);
    }));
});

const [[, raft]] = protocols as [(typeof protocols)[number]];

test.each([
  ['keep their data', () => ({})],
  ['have turned self-repair off', (cluster: VirtualMembers) => ({ ...inMemory(cluster), selfRepair: false })],
])('members that %s replace nobody unasked', (_name, optionsOf) =>
  withMembers(raft, async (cluster) => {
    await cluster.found((name) => (name === 'n3' ? inMemory(cluster) : optionsOf(cluster)));
    const { voters } = cluster.at('n1').status().config;
    await cluster.at('n3').close();
    await expect(cluster.openFounder('n3', inMemory(cluster))).rejects.toThrow(
      /^E_MEMBER_WIPED: .* give those that keep their data \{ selfRepair: \{ wiped: true \} \}/u,
    );
    expect(cluster.at('n1').status().config.voters).toEqual(voters);
  }),
);

test('a member that reaches nobody at its start does not vote under its old id, and rejoins at the next start', () =>
  withMembers(raft, async (cluster) => {
    await cluster.found(() => inMemory(cluster));
    await cluster.at('n3').close();
    const unreachable = () => ({
      ...cluster.network.transport(),
      start: (_: unknown, done: () => void) => done(),
      setPeers() {},
      close: (done: () => void) => done(),
    });
    await expect(cluster.openFounder('n3', { ...inMemory(cluster), joinTransport: unreachable })).rejects.toThrow(
      'E_MEMBER_WIPED',
    );
    expect(await (await cluster.openFounder('n3', inMemory(cluster))).execute(1, { timeoutMs: 30_000 })).toBe(2);
  }));

test('a member without a second transport is told how to get one', () =>
  withMembers(raft, async (cluster) => {
    const alone = () => ({ storage: memoryStorage({ host: cluster.host }) });
    await cluster.found(alone);
    await cluster.at('n3').close();
    await cluster.openFounder('n3', alone());
    await cluster.until(() => cluster.log.some((line) => /^n3: E_MEMBER_WIPED: .*"joinTransport"/u.test(line)));
    await expect(cluster.at('n3').ready()).rejects.toThrow('"joinTransport"');
    expect(cluster.log.filter((line) => line.startsWith('n3: ')).join()).not.toContain('that it had before');
    expect(cluster.at('n3').status().applied).toBe(0);
  }));

test('a kept medium restarts under its id', () =>
  withMembers(raft, async (cluster) => {
    const kept = () => ({ joinTransport: () => cluster.network.transport() });
    await cluster.found(kept);
    const id = idOf(cluster, 'n3');
    await cluster.at('n3').close();
    await (await cluster.openFounder('n3', kept())).ready();
    expect([idOf(cluster, 'n3'), cluster.at('n3').status().repairs]).toEqual([id, undefined]);
  }));

test.each(protocols)('%s: restarts at random moments of writes and cuts lose no acknowledged write', (_name, core) =>
  withMembers(core, async (cluster) => {
    const names = ['n1', 'n2', 'n3'];
    const random = randomOf(_name.length);
    const pick = () => names[Math.floor(random() * 3)] ?? '';
    await cluster.found(() => inMemory(cluster));
    const [totals, run] = [[1], { isOver: false }];
    const writes = (async () => {
      for (; !run.isOver; await cluster.pass(random() * 200)) {
        const [result] = await Promise.allSettled([cluster.at(pick()).execute(1)]);
        if (result.status === 'fulfilled') totals.push(result.value);
      }
    })();
    for (let round = 0; round < 12; round++) {
      const [name, other] = [pick(), pick()];
      await cluster.pass(random() * 1000);
      await cluster.at(name).close({ timeoutMs: round % 2 === 0 ? 1 : 8000 });
      cluster.connect('cut', other);
      const healed = cluster.pass(random() * 900).then(() => cluster.connect('heal', other));
      await (await cluster.openFounder(name, inMemory(cluster))).ready();
      await healed;
    }
    run.isOver = true;
    await writes;
    // A lost write would give a later one the same total, or a lower one.
    expect(totals).toEqual([...new Set(totals)].toSorted((a, b) => a - b));
    expect(totals.length).toBeGreaterThan(30);
  }),
);

function randomOf(seed: number): () => number {
  return () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
}
