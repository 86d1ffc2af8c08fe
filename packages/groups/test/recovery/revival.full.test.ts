import { describe, expect, it } from 'vitest';
import { protocols, TestCluster } from '../support/cluster.ts';
import type { ClusterOptions } from '../support/cluster.ts';
import { crashWhileSeeding, grown, notes, read, stored, write } from './notes.ts';
import type { Cluster } from './notes.ts';

/** Five nodes, of which the group has n1, n2 and n3, so that the directory outlives the group's majority. */
async function start(options: Pick<ClusterOptions<never>, 'core'> = {}): Promise<Cluster> {
  const [eu, us] = [{ region: 'eu' }, { region: 'us' }];
  const cluster = await TestCluster.start({ ...options, nodes: { n1: eu, n2: eu, n3: eu, n4: us, n5: us }, machines: { notes } });
  await cluster.run(cluster.node('n1').createGroup('g', { machine: 'notes', placement: { regions: ['eu'] } }));
  await write(cluster, 'n1', 'a');
  return cluster;
}

describe.each(protocols)('%s', (_name, core) => {
  it('revives a group from its survivor, and deletes the old majority when it returns together', async () => {
    const cluster = await start({ core });
    await expect(cluster.run(cluster.node('n4').reviveGroup('g'))).rejects.toThrow('E_USAGE: the group has a quorum');
    const old = new Set(['n1', 'n2', 'n3'].flatMap((node) => stored(cluster, node)));
    cluster.isolate('n3');
    await cluster.advance(3000);
    await write(cluster, 'n1', 'lost');
    for (const name of ['n1', 'n2']) cluster.crash(name);
    cluster.isolate();

    const revived = await cluster.run(cluster.node('n4').reviveGroup('g'));
    expect(revived).toEqual({ from: 'n3', applied: 1, unconfirmed: 0, warning: expect.stringContaining('are lost') });
    expect(cluster.get('n3').events).toContainEqual(
      expect.objectContaining({ level: 'warn', group: 'g', text: revived.warning }),
    );
    await write(cluster, 'n5', 'b');

    await Promise.all([cluster.restart('n1'), cluster.restart('n2')]);
    await write(cluster, 'n1', 'c');
    await grown(cluster, 'n1', 'g', 3);
    const now = ['n1', 'n2', 'n3'].flatMap((node) => stored(cluster, node));
    expect(now).toHaveLength(3);
    expect(now.filter((member) => old.has(member))).toEqual([]);
    expect(await read(cluster, 'n2')).toBe('a,(force),b,c');
  });
});

it('continues from the most advanced survivor, unless another is named', async () => {
  const seven = Object.fromEntries([1, 2, 3, 4, 5, 6, 7].map((n) => [`n${n}`, { region: n <= 5 ? 'eu' : 'us' }]));
  const cluster = await TestCluster.start({ nodes: seven, machines: { notes } });
  for (const name of ['g', 'h']) {
    await cluster.run(cluster.node('n1').createGroup(name, { machine: 'notes', placement: { replicas: 5, regions: ['eu'] } }));
    await write(cluster, 'n1', 'a', name);
  }
  // The directory must keep its quorum, so the three to be lost include at most two of its five voters.
  const { directoryReplica } = cluster.get('n1').context;
  await cluster.until(
    () =>
      directoryReplica.status().config.members.every(({ becomes }) => becomes === undefined) &&
      directoryReplica.status().config.voters.length === 5,
  );
  const { members, voters } = directoryReplica.status().config;
  const eu = members
    .filter(({ name }) => name <= 'n5')
    .toSorted((a, b) => Number(voters.includes(b.id)) - Number(voters.includes(a.id)));
  const [behind = '', ahead = '', ...lost] = eu.map(({ name }) => name);
  cluster.isolate(behind);
  await cluster.advance(3000);
  for (const name of ['g', 'h']) await write(cluster, ahead, 'b', name);
  for (const name of lost) cluster.crash(name);
  cluster.crash(ahead);
  cluster.isolate();
  await cluster.restart(ahead);

  expect(await cluster.run(cluster.node(behind).reviveGroup('g'))).toMatchObject({ from: ahead });
  expect(await read(cluster, behind)).toBe('a,b,(force)');
  await expect(cluster.run(cluster.node(ahead).reviveGroup('h', { from: 'n7' }))).rejects.toThrow('n7 has no running replica');
  await cluster.run(cluster.node(ahead).reviveGroup('h', { from: behind }));
  expect(await read(cluster, ahead, 'h')).toBe('a,(force)');
});

it('leaves the old group as it was if the survivor crashes, and revives once if two ask at once', async () => {
  const cluster = await start();
  await cluster.advance(300);
  for (const name of ['n1', 'n2']) cluster.crash(name);
  const before = stored(cluster, 'n3');
  const interrupted = cluster.node('n4').reviveGroup('g');
  await crashWhileSeeding(cluster, 'n3');
  await expect(cluster.run(interrupted)).rejects.toMatchObject({ code: 'E_LINK_LOST', outcome: 'unknown' });
  await cluster.restart('n3');
  await cluster.until(() => stored(cluster, 'n3').length === 1);
  expect(stored(cluster, 'n3')).toEqual(before);

  const race = await cluster.run(Promise.allSettled(['n4', 'n5'].map((node) => cluster.node(node).reviveGroup('g'))));
  expect(race.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
  expect(await read(cluster, 'n4')).toBe('a,(force)');
  await cluster.until(() => stored(cluster, 'n3').length === 1);
});
