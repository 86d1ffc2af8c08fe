import { nodeHost, restoreBackup } from '@quorate/server';
import type { Member, MemberOptions } from '@quorate/server';
import { describe, expect, it } from 'vitest';
import { callOptions, cores, embeddedCluster, scratch, textsOf, write } from '../fixtures/embedded-cluster.ts';

const hourMs = 3_600_000;
const clockAt = (hour: number) => ({ host: { ...nodeHost(), wallMs: () => 1_800_000_000_000 + hour * hourMs } });

function tokenOf(member: Member): Promise<number> {
  return new Promise((resolve, reject) => void member.whileLeader(({ token }) => resolve(token)).catch(reject));
}

describe.each(Object.entries(cores))('%s', (_name, core) => {
  it('issues a higher token after each restore and each forced new cluster', async () => {
    const path = scratch();
    const tokens: number[] = [];
    let cluster = embeddedCluster(['a'], core);
    const run = async (hour: number, backup?: string, more: Partial<MemberOptions<never>> = {}): Promise<void> => {
      const member = await cluster.open('a', { ...clockAt(hour), snapshotCount: 2, ...more });
      tokens.push(await tokenOf(member));
      // The next start then finds the offset only in a snapshot.
      const { applied } = member.status();
      while (member.status().snapshot.index <= applied) await write(member, '');
      if (backup !== undefined) await member.backup(path(backup), callOptions);
      await member.close();
    };
    const restore = (backup: string): Promise<unknown> => {
      cluster = embeddedCluster(['a'], core);
      return restoreBackup(path(backup), cluster.options('a'));
    };
    await run(0, 'first');
    await run(0);
    await restore('first');
    await run(1);
    await restore('first');
    await run(2, 'second');
    await run(0);
    await restore('second');
    await run(0);
    await run(3, undefined, { forceNewCluster: true });
    expect(tokens).toEqual([...new Set(tokens)].toSorted((a, b) => a - b));
    expect(tokens[1]).toBeLessThan(1e6);
    expect(tokens.at(-1)).toBe(clockAt(3).host.wallMs() * 1000);
  });

  it('refuses a member that was restored alone and lists others, until its members have changed', async () => {
    const path = scratch();
    const old = await embeddedCluster(['a'], core).open('a');
    await write(old, 'kept');
    await old.backup(path('backup'), callOptions);
    const cluster = embeddedCluster(['a'], core);
    await restoreBackup(path('backup'), cluster.options('a'));
    const members = { a: 'memory://a', b: 'memory://b', c: 'memory://c' };
    const refusal = /^E_CLUSTER_STATE: .*"members" also lists b, c/u;
    await expect(cluster.open('a', { members, existing: cluster.network.transport() })).rejects.toThrow(refusal);
    const alone = await cluster.open('a');
    await write(alone, 'new');
    await alone.close();
    await expect(cluster.open('a', { members })).rejects.toThrow(refusal);
    const growing = await cluster.open('a');
    await growing.addMember({ name: 'b', peerUrls: [members.b], learner: true }, callOptions);
    await growing.close();
    expect(await textsOf(await cluster.open('a', { members }))).toEqual(['kept', 'restore', 'new']);
  });
});
