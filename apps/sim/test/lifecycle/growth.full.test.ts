import { expect, test } from 'vitest';
import { protocolNamed } from '../../src/protocols.ts';
import { DirectedCluster } from '../fixtures/repair/directed-cluster.ts';

/** One round replaces a machine, restarts another, and cuts the power at some write of a start, a download, a command or a snapshot. */
async function age(cluster: DirectedCluster, round: number): Promise<void> {
  const [kept, restarted, replaced] = [cluster.at(0), cluster.at(1), cluster.at(cluster.used.length - 1)];
  expect(await cluster.run(cluster.operator.replace(replaced, 120_000))).toBeUndefined();
  replaced.changesLeft = 20 + ((7 * round) % 60);
  await cluster.verify();
  await cluster.run(restarted.program?.handle.close() ?? Promise.resolve());
  cluster.stop(restarted, 'kill', 0);
  await cluster.verify();
  kept.changesLeft = round % 20;
  while (kept.changesLeft < Infinity)
    for (const list of cluster.lists) await cluster.run(cluster.clients.append(restarted, list));
  replaced.changesLeft = Infinity;
  await cluster.verify();
}

async function measure(cluster: DirectedCluster): Promise<Record<string, number>> {
  const { counters } = cluster.scene.world;
  await cluster.run(cluster.scene.sleep(10_000));
  const before = counters.bytes;
  for (let i = 0; i < 12; i++)
    await cluster.run(
      Promise.all([
        cluster.clients.append(cluster.at(i % cluster.used.length), cluster.lists.at(-1) ?? ''),
        cluster.scene.sleep(1000),
      ]),
    );
  const files = cluster.used.flatMap((machine) => [...cluster.files(machine)]);
  const bytesOf = (pattern: RegExp): number =>
    files.reduce((sum, [path, bytes]) => sum + (pattern.test(path) ? (bytes?.length ?? 0) : 0), 0);
  return {
    // The log keeps a tail of a fixed size, which a test cannot fill. The tests of the storage cover the reuse of segments.
    files: files.filter(([path]) => !path.endsWith('.seg')).length,
    identity: bytesOf(/^identity/u),
    lives: bytesOf(/^lives/u),
    genesis: bytesOf(/^genesis/u),
    repair: bytesOf(/^repair/u),
    // The snapshots of members hold the list, which does grow.
    directory: cluster.setup.onNodes ? bytesOf(/^snapshots/u) : 0,
    messages: counters.bytes - before,
    // A member's series are made from the fields of its status.
    series: cluster.running.flatMap(({ program: { handle } }) =>
      'listNodes' in handle ? handle.metrics().match(/^\w/gmu) : JSON.stringify(handle.status()).match(/":/gu),
    ).length,
  };
}

test.each([
  ['members', 'raft', 3, {}],
  ['members with engines', 'multi-paxos', 2, { onDisk: true }],
  ['nodes', 'zab', 2, { onNodes: true, size: 4 }],
])('nothing grows with the age of %s', { timeout: 300_000 }, async (_, name, rounds, setup) => {
  const protocol = protocolNamed(name) ?? expect.unreachable();
  const cluster = await DirectedCluster.started({ ...setup, protocol, options: { allowJoin: true } });
  const last = cluster.at(cluster.used.length - 1);
  const { mounted: firstVolumes } = last;
  // A member records its last 32 starts, so that list must be full before the first measurement.
  const linked = ({ peers }: typeof last): boolean => peers.size > 0;
  for (let i = 0; i < 32; i++) {
    for (const machine of cluster.used.slice(0, 2)) cluster.stop(machine, 'kill', 0);
    await cluster.until(() => cluster.used.every(linked), 50);
  }
  await cluster.verify();
  for (let round = 0; round < rounds; round++) await age(cluster, round);
  const young = await measure(cluster);
  for (let round = rounds; round < 10 * rounds; round++) await age(cluster, round);
  const old = await measure(cluster);
  // Numbers get more digits, and the roles of the members differ.
  for (const [what, size] of Object.entries(young)) expect.soft(old[what], what).toBeLessThanOrEqual(1.2 * size);

  cluster.mount(last, firstVolumes);
  await cluster.until(() => last.said.some((text) => text.startsWith('E_REMOVED')));
});
