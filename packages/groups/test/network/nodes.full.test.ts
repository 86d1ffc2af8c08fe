import { memoryMedium } from '@quorate/storage-memory';
import type { MemoryMedium } from '@quorate/storage-memory';
import { describe, expect, test } from 'vitest';
import { protocols, TestCluster } from '../support/cluster.ts';

const machine = { machine: 'counter' } as const;

/** Copies what is durable on a medium, as a backup of a running node's disk would. */
function copyOf({ content }: MemoryMedium): MemoryMedium {
  const copy = memoryMedium();
  const copyReplica = (from: ReplicaContent): ReplicaContent => {
    const { log } = memoryMedium().content;
    for (const run of from.log.slice({ from: from.log.below, to: from.log.last })) log.put(run);
    return { ...from, log, snapshots: new Map(from.snapshots), partials: new Map() };
  };
  const replicas = [...(content.shared?.replicas ?? [])].map(
    ([id, one]) => [id, { ...one, content: copyReplica(one.content) }] as const,
  );
  const shared = { ordinal: content.shared?.ordinal ?? 0, replicas: new Map(replicas) };
  Object.assign(copy.content, copyReplica(content), { met: new Map(content.met), shared, locked: false });
  return copy;
}

type ReplicaContent = Pick<
  MemoryMedium['content'],
  'hardState' | 'snapshot' | 'commit' | 'grownBytes' | 'log' | 'snapshots' | 'partials' | 'crc32'
>;

/** What the replicas of ordinary groups have promised and stored. */
function votesOn({ content }: MemoryMedium): unknown[] {
  return [...(content.shared?.replicas.values() ?? [])].map(({ content: { hardState, log } }) => [hardState, log.last]);
}

describe.each(protocols)('%s', (_name, core) => {
  test('a node whose storage lacks only writes of an ordinary group stops as stale, and a wiped one is refused', async () => {
    const cluster = await TestCluster.start({ core });
    const group = await cluster.run(cluster.node('n1').createGroup('g', machine));
    await cluster.run(group.execute(1));
    await cluster.advance(3000);
    const older = copyOf(cluster.machine('n3').medium);
    const votes = votesOn(older);
    const directoryIndex = cluster.machine('n1').medium.content.log.last;
    for (let i = 0; i < 4; i++) await cluster.run(group.execute(1));
    // After a power failure the others know how far n3 got only from the batches of the group.
    for (const name of ['n1', 'n2', 'n3']) cluster.crash(name);
    expect(cluster.machine('n1').medium.content.log.last).toBe(directoryIndex);
    const newest = cluster.machine('n3').medium;
    cluster.machine('n3').medium = older;
    await cluster.restart('n1');
    await cluster.restart('n2');
    const stale = await cluster.restart('n3');
    await cluster.advance(4000);
    expect(stale.failures.map(({ code }) => code)).toEqual(['E_DATA_OLD']);
    expect([votesOn(older), cluster.holders('g')]).toEqual([votes, ['n1', 'n2']]);

    cluster.crash('n3');
    cluster.machine('n3').medium = memoryMedium();
    const wiped = await cluster.restart('n3');
    await cluster.advance(4000);
    expect(JSON.stringify(wiped.events)).toContain('E_MEMBER_WIPED');
    expect([cluster.holders('g'), cluster.get('n1').context.network.isUp(wiped.context.self)]).toEqual([['n1', 'n2'], false]);

    cluster.crash('n3');
    cluster.machine('n3').medium = newest;
    await cluster.restart('n3');
    await cluster.until(() => cluster.holders('g').length === 3);
    expect(await cluster.run(cluster.node('n3').group('g', machine).execute(1))).toBe(6);
  });

  test('a group goes on, across a new connection and a restart, while the directory has no quorum', async () => {
    const nodes = { n1: {}, n2: {}, n3: {}, n4: { region: 'far' }, n5: { region: 'far' } };
    const cluster = await TestCluster.start({ core, nodes: { ...nodes, n1: { region: 'far' } } });
    const placement = { regions: ['far'], survive: 'machine' } as const;
    const group = await cluster.run(cluster.node('n4').createGroup('g', { ...machine, placement }));
    await cluster.run(group.execute(1));
    for (const name of ['n1', 'n2', 'n3']) cluster.crash(name);
    await cluster.advance(5000);
    expect(cluster.get('n4').context.directoryReplica.status().leader).toBeUndefined();
    expect(await cluster.run(group.execute(1))).toBe(2);
    cluster.crash('n5');
    await cluster.restart('n5');
    await cluster.advance(4000);
    expect(await cluster.run(group.execute(1))).toBe(3);
  });

  test('quiescent groups replace a leader that they cannot hear', async () => {
    const cluster = await TestCluster.start({ core });
    const names = ['a', 'b', 'c'];
    await cluster.run(Promise.all(names.map((name) => cluster.node('n1').createGroup(name, machine))));
    await cluster.advance(5000);
    const [mute = ''] = cluster.holders('a', 'leader');
    expect([...cluster.get(mute).context.replicas.all()].map(({ replica }) => replica?.status().core?.quiescent)).toEqual([
      true,
      true,
      true,
    ]);
    cluster.mute(mute);
    await cluster.advance(1500);
    for (const name of names) expect(cluster.holders(name, 'leader').filter((holder) => holder !== mute)).toHaveLength(1);
  });
});

test("the directory's only voter serves no group from a stale storage while a peer may still object", async () => {
  const cluster = await TestCluster.start({ nodes: { n1: { region: 'a' }, n2: { region: 'b' } } });
  const voters = (): readonly number[] => cluster.get('n1').context.directoryReplica.status().config.voters;
  await cluster.until(() => voters().length === 1);
  const { name, context } = cluster.get(voters()[0] === cluster.get('n1').context.self ? 'n1' : 'n2');
  const placement = { regions: [context.options.locality.region] };
  const group = await cluster.run(cluster.node(name).createGroup('g', { ...machine, placement }));
  await cluster.run(group.execute(1));
  const older = copyOf(cluster.machine(name).medium);
  await cluster.run(group.execute(1));
  await cluster.run(cluster.node(name).createGroup('later', machine));
  await cluster.advance(3000);

  cluster.crash(name);
  cluster.machine(name).medium = older;
  cluster.isolate(name);
  const stale = await cluster.restart(name);
  const written = stale.node.group('g', machine).execute(1, { timeoutMs: 500 });
  await expect(cluster.run(written)).rejects.toMatchObject({ outcome: 'not-applied' });
  cluster.isolate();
  await cluster.until(() => stale.failures.length > 0);
});
