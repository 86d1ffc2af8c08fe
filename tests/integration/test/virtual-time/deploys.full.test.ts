import { openNode } from '../../../../packages/groups/src/index.ts';
import type { ConsensusError, CoreKind, Stamp } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { testCluster, testNodes } from '@quorate/testing';
import { zab } from '@quorate/zab';
import { describe, expect, onTestFinished, test } from 'vitest';
import { defineState } from '../../../../packages/member/src/index.ts';

interface Fees {
  total: number;
  upgrades: number[];
}

type Name = 'n1' | 'n2' | 'n3';
const names = ['n1', 'n2', 'n3'] as const;
const fees = (version: number, fee: (stamp: Stamp) => number, { type = 'charge', isBroken = false } = {}) =>
  defineState({
    name: 'fees',
    initial: { total: 0, upgrades: [] as number[] },
    version,
    upgrade(state, to) {
      state.upgrades.push(to);
      if (isBroken && to === version) throw new Error('broken');
    },
    commands: { [type]: (state: Fees, _: object, stamp: Stamp) => ((state.total += fee(stamp)), fee(stamp)) },
  });

describe.each(Object.entries({ raft, multiPaxos, zab }))('deploys with %s', (protocol, kind) => {
  const core = kind() as unknown as CoreKind<never>;

  test('keep the totals of groups through a changed fee, a failing upgrade and a renamed command', async () => {
    let state = fees(1, () => 10);
    const errors: string[] = [];
    const cluster = await testNodes({
      core,
      open: (parts) =>
        openNode({
          ...parts,
          machines: { state },
          onEvent: (event) =>
            void (
              event.type === 'log' &&
              /fees|closes without/u.test(event.text) &&
              event.level !== 'info' &&
              errors.push(event.text)
            ),
        }),
    });
    onTestFinished(() => cluster.close());
    const nodes: Record<Name, typeof cluster.nodes.n1> = cluster.nodes;
    const groups = ['g1', 'g2', 'g3', 'g4', 'g5'];
    const group = (name: string, at: Name = 'n1') => nodes[at].group(name, { machine: 'state' });
    const send = (type: string) => Promise.all(groups.map((name) => group(name).execute({ type })));
    const deploy = async (next: typeof state, which: readonly Name[] = names): Promise<void> => {
      state = next;
      for (const name of which) {
        await nodes[name].close({ timeoutMs: 5000 });
        await cluster.restart(name);
        await cluster.advance(4000);
      }
    };
    for (const name of groups) await cluster.nodes.n1.createGroup(name, { machine: 'state' });
    await send('charge');
    await deploy(fees(2, () => 11, { isBroken: true }));
    expect(new Set(errors.map((text) => /version 2 of fees is not activated.*broken/u.test(text)))).toEqual(new Set([true]));
    await send('charge');
    await deploy(
      fees(2, () => 12, { type: 'bill' }),
      ['n1', 'n2'],
    );
    for (const type of ['bill', 'charge'])
      for (const name of groups) await expect(group(name).execute({ type })).rejects.toMatchObject({ outcome: 'not-applied' });
    await deploy(state, ['n3']);
    await send('bill');
    await cluster.advance(1000);
    for (const at of names)
      for (const name of groups)
        expect(await group(name, at).read((all) => all, { consistency: 'local' })).toEqual({ total: 33, upgrades: [2] });
  });

  const seeds = Array.from({ length: Number(process.env['DEPLOY_SEEDS'] ?? 2) }, (_, i) => i + 1);
  test.each(seeds)(
    'keep what was acknowledged under load, crashes, partitions and a change of protocol (seed %i)',
    async (seed) => {
      // Even seeds use mutations, which need not keep to the active version.
      const release = (version: number, isBroken = false) =>
        seed % 2 === 0
          ? { ...fees(version, () => version, { isBroken }), runsOnLeader: true, minVersion: 1, initialVersion: 1 }
          : fees(version, (stamp) => stamp.version ?? 0, { isBroken });
      const protocols = [protocol === 'zab' ? raft() : zab()];
      const cluster = await testCluster({ state: release(1), core, protocols, seed, onEvent: () => undefined });
      onTestFinished(() => cluster.close());
      const members: Record<Name, typeof cluster.members.n1> = cluster.members;
      let [random, total, ids] = [seed, 0, 0];
      const below = (count: number): number => (random = (random * 48_271) % 0x7fffffff) % count;
      const any = () => names[below(3)] ?? 'n1';
      const load = { isOver: false };
      const call = async (id: string): Promise<number> => {
        await cluster.advance(below(300));
        return members[any()].execute({ type: 'charge' }, { id }).catch((error: ConsensusError) => {
          expect(error.code).not.toBe('E_STATE_MACHINE');
          return call(id);
        });
      };
      const callers = names.map(async () => {
        while (!load.isOver) total = (await call(String(++ids))) + total;
      });
      for (const state of [release(2, true), release(1), release(2), release(3, true), release(3)]) {
        for (const name of names) {
          if (below(4) === 0) cluster.partition(any());
          if (below(3) > 0) await members[name].close();
          await cluster.restart(name, { state });
          await cluster.advance(below(1500));
          cluster.heal();
        }
        if (state.version !== 1) continue;
        await cluster.advance(10_000);
        await cluster.members.n1.changeProtocol(protocol === 'zab' ? 'raft' : 'zab');
      }
      await cluster.until(() => names.every((name) => members[name].status().machine.versionInForce === 3));
      load.isOver = true;
      await Promise.all(callers);
      for (const name of names) {
        expect(await members[name].read((all) => all)).toEqual({ total, upgrades: [2, 3] });
        expect(members[name].status().differing).toEqual([]);
      }
    },
  );
});
