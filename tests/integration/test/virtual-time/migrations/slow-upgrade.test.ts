import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { defineState, openMember } from '@quorate/server';
import { testCluster } from '@quorate/testing';
import { zab } from '@quorate/zab';
import { expect, test } from 'vitest';

const first = { name: 'jobs', initial: { count: 0 }, mutations: { add: (state) => ++state.count } };

test.each(Object.entries({ raft, multiPaxos, zab }))(
  'an upgrade that deposes leaders of %s is refused until the next deploy',
  async (_, core) => {
    const counts = { runs: 0, blockMs: 0, terms: 0 };
    // While `upgrade` runs, the member's clock jumps ahead, and the member then sleeps until the others have caught up.
    const open = (options) => {
      let blockedUntilMs = 0;
      const host = Object.create(options.host, {
        monotonicMs: { value: () => Math.max(blockedUntilMs, options.host.monotonicMs()) },
      });
      function upgrade(): void {
        counts.runs += 1;
        blockedUntilMs = host.monotonicMs() + counts.blockMs;
        cluster.pause(options.name, counts.blockMs);
      }
      return openMember({
        ...options,
        host,
        ...(counts.blockMs > 0 && { state: defineState({ ...first, version: 2, minVersion: 1, initialVersion: 1, upgrade }) }),
      });
    };
    const onEvent = (event) =>
      void (counts.terms += Number(event.type === 'role' && event.role.role === 'leader' && event.role.settled));
    await using cluster = await testCluster({ core: core(), state: defineState(first), open, onEvent });
    const all = Object.values(cluster.members);
    const deploy = async (blockMs: number) => {
      counts.blockMs = blockMs;
      for (const member of all) {
        await member.close();
        await cluster.restart(member);
        counts.terms = 0;
      }
      await cluster.advance(60_000);
    };
    await cluster.members.n1.execute({ type: 'add' });
    await deploy(3000);
    expect((await cluster.leader()).status().failedUpgrade?.problem).toMatch(/too slow.* 3000 ms/u);
    expect(counts.runs).toBeLessThanOrEqual(5);
    expect(counts.terms).toBeLessThanOrEqual(3);
    const { runs } = counts;
    await cluster.members.n1.execute({ type: 'add' });
    await cluster.advance(400_000);
    expect(counts.runs).toBe(runs);
    await deploy(100);
    expect(all.map((member) => member.status().machine.versionInForce)).toEqual([2, 2, 2]);
  },
);
