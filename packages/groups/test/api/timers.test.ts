import { defineState } from '@quorate/member';
import { expect, test } from 'vitest';
import { protocols, TestCluster } from '../../../../tests/support/node-cluster.ts';

const alarm = defineState({
  name: 'alarm',
  initial: { dueMs: null as number | null, lateMs: [] as number[] },
  mutations: {
    set: (state, { inMs }: { inMs: number }, { wallMs }) => void (state.dueMs = wallMs + inMs),
    ring(state, _command, { wallMs }) {
      state.lateMs.push(wallMs - (state.dueMs ?? 0));
      state.dueMs = null;
    },
  },
  timers: { ring: ({ dueMs }) => dueMs },
});

test.each(protocols)(
  '%s: a group stays quiet until its timer is due, also if nobody calls it after a restart',
  async (_name, core) => {
    const cluster = await TestCluster.start({ core, machines: { alarm } });
    const group = await cluster.run(cluster.node('n1').createGroup('a', { machine: 'alarm' }));
    await cluster.run(group.execute({ type: 'set', inMs: 100_000 }));
    const names = [...cluster.running.keys()];
    for (const name of names) cluster.crash(name);
    for (const name of names) await cluster.restart(name);
    const statuses = () =>
      names.flatMap((name) => [...cluster.get(name).context.replicas.all()].map(({ replica }) => replica?.status()));
    await cluster.advance(20_000);
    const sent = () => statuses().map((status) => [status?.core?.quiescent, status?.applied, status?.messagesOut]);
    const before = sent();
    await cluster.advance(70_000);
    expect([sent(), before.map(([isQuiet]) => isQuiet)]).toEqual([before, [true, true, true]]);
    await cluster.advance(20_000);
    const lateMs = await cluster.run(
      cluster
        .node('n2')
        .group('a', { machine: 'alarm' })
        .read((state) => state.lateMs),
    );
    expect(lateMs).toEqual([expect.toSatisfy((ms: number) => ms >= 0 && ms < 50)]);
  },
);
