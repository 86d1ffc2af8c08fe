import { openNode } from '../../../../packages/groups/src/index.ts';
import type { CoreKind, Stamp } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { testCluster, testNodes } from '@quorate/testing';
import { zab } from '@quorate/zab';
import { describe, expect, onTestFinished, test } from 'vitest';

const state = { name: 'clock', initial: {}, apply: (_state: object, _command: string, { clusterMs }: Stamp) => clusterMs };
const names = ['n1', 'n2', 'n3'] as const;

/** Returns a function that checks how much cluster time is lost over a quiet period and an event. */
function meter(cluster: { now(): number; advance(ms: number): Promise<void> }, read: () => Promise<number>) {
  return async (what: string, [quietMs, maxLostMs]: [number, number], event: () => Promise<unknown>): Promise<void> => {
    const [realMs, clusterMs] = [cluster.now(), await read()];
    await cluster.advance(quietMs);
    await event();
    const passedMs = (await read()) - clusterMs;
    expect.soft(passedMs, what).toBeGreaterThanOrEqual(quietMs - maxLostMs);
    expect.soft(passedMs, what).toBeLessThanOrEqual(cluster.now() - realMs + 1);
  };
}

describe.each(Object.entries({ raft, multiPaxos, zab }))('cluster time with %s', (protocol, kind) => {
  const core = kind() as unknown as CoreKind<never>;

  test('survives the leaders and restarts of members, and stands still without a quorum', async () => {
    const cluster = await testCluster({ state, core, protocols: [protocol === 'zab' ? raft() : zab()] });
    onTestFinished(() => cluster.close());
    const read = async () => (await cluster.leader()).execute('');
    const check = meter(cluster, read);
    await check('a transfer', [8000, 200], async () => (await cluster.leader()).transferLeadership());
    const leader = await cluster.leader();
    await check('a crash', [8000, 200], async () => cluster.crash(leader));
    await cluster.restart(leader);
    await check('a change of protocol', [8000, 200], () =>
      cluster.members.n1.changeProtocol(protocol === 'zab' ? 'raft' : 'zab'),
    );
    await check('a crash of all', [25_000, 10_000], () => Promise.all(names.map((name) => cluster.restart(name))));

    const beforeMs = await read();
    cluster.partition('n1', 'n2', 'n3');
    await cluster.advance(10_000);
    cluster.heal();
    expect((await read()) - beforeMs).toBeLessThan(4000);
  });

  test.each([1, 3] as const)('survives in a quiescent group on %i nodes, which write nothing meanwhile', async (size) => {
    let jumps = 0;
    const cluster = await testNodes({
      core,
      size: size as 3,
      open: (parts) => {
        const wallMs = () => parts.host.wallMs() + (jumps++ % 3) * 86_400_000;
        return openNode({ ...parts, host: { ...parts.host, wallMs }, machines: { state } });
      },
    });
    onTestFinished(() => cluster.close());
    const all = names.slice(0, size);
    await cluster.nodes.n1.createGroup('g', { machine: 'state', placement: { replicas: size } });
    const check = meter(cluster, async () => {
      const group = cluster.nodes.n1.group('g', { machine: 'state' });
      await group.read(() => true, { timeoutMs: 20_000 });
      return group.execute('');
    });
    await check('a stop of all', [14_000, 500], async () => {
      await Promise.all(Object.values(cluster.nodes).map((node) => node.close()));
      await Promise.all(all.map((name) => cluster.restart(name)));
    });
    if (size > 1)
      for (const order of [all, all.toReversed()])
        await check('crashes in turn', [14_000, 500], async () => {
          for (const name of order) {
            await cluster.restart(name);
            await cluster.advance(2000);
          }
        });

    await cluster.advance(10_000);
    const syncs = () =>
      Object.values(cluster.nodes).map(
        (node) => node.metrics().match(/^quorate_node_journal_syncs_total .*/mu)?.[0] ?? expect.unreachable(),
      );
    const before = syncs();
    await cluster.advance(12_000);
    expect(syncs()).toEqual(before);
  });
});
