import type { Replica } from '@quorate/replica';
import { describe, expect, test } from 'vitest';
import { protocols, TestCluster } from '../support/cluster.ts';

const electionTimeoutMs = 1000;

function replicasOf(cluster: TestCluster): readonly Replica[] {
  return [...cluster.running.values()].flatMap(({ context }) =>
    [...context.replicas.all()].flatMap(({ replica }) => replica ?? []),
  );
}

function quiesce(cluster: TestCluster): Promise<void> {
  return cluster.until(() => replicasOf(cluster).every((replica) => replica.status().core?.quiescent === true), 10_000);
}

describe.each(protocols)('a quiescent group of %s on nodes', (_protocol, core) => {
  test('runs no turn, and ends the task of its leader once that is cut off', async () => {
    const cluster = await TestCluster.start({ core });
    const group = await cluster.run(cluster.node('n1').createGroup('a', { machine: 'counter' }));
    const signals = new Map<string, AbortSignal>();
    for (const { name, node } of cluster.running.values())
      void node.group('a', { machine: 'counter' }).whileLeader(({ signal }) => {
        signals.set(name, signal);
        return new Promise(() => undefined);
      });
    await cluster.run(group.execute(1));
    await quiesce(cluster);
    // A timer that was set earlier still fires once, at the latest when the call would have timed out.
    await cluster.advance(5000);
    const turns = (): number[] => replicasOf(cluster).map((replica) => replica.status().counters.turns);
    const before = turns();
    await cluster.advance(6000);
    expect(before).toHaveLength(3);
    expect(turns()).toEqual(before);

    const [leader = ''] = cluster.holders('a', 'leader');
    const { context } = cluster.get(leader);
    const signal = signals.get(leader);
    expect(signal?.aborted).toBe(false);
    cluster.isolate(leader);
    const [replica] = [...context.replicas.all()].map((hosted) => hosted.replica);
    await cluster.until(() => replica?.status().links.length === 0, 1.5 * electionTimeoutMs);
    await cluster.until(() => signal?.aborted === true, 2 * electionTimeoutMs);
    expect(cluster.holders('a', 'leader')).toEqual([expect.not.stringMatching(leader)]);
  });
});
