import { describe, expect, test } from 'vitest';
import { ignoringTransfers, protocols, urlOf, withMembers } from '../fixtures/virtual-members.ts';

describe.each(protocols)('%s', (_name, core) => {
  test('a transfer can be awaited at the leader, at the target and at a third member', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower, other } = await cluster.found();
      let total = 1;
      for (const [asked, target] of [
        [leader, follower],
        [other, other],
        [follower, leader],
        [follower, leader],
      ] as const) {
        const write = cluster.at(asked).execute(1);
        expect(await cluster.at(asked).transferLeadership(target)).toBe(target);
        expect(cluster.at(target).status().settled).toBe(true);
        expect(await write).toBe(++total);
      }
      expect(cluster.leaders).toEqual([leader, follower, other, leader]);
    }));

  test('without a name, leadership moves once, to a voter that runs', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower, other } = await cluster.found();
      await cluster.at(follower).close();
      expect(await cluster.at(other).transferLeadership()).toBe(other);
      await cluster.pass(3000);
      expect(cluster.leaders).toEqual([leader, other]);
    }));

  test('two transfers at once both complete', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower, other } = await cluster.found();
      const calls = [cluster.at(leader).transferLeadership(follower), cluster.at(follower).transferLeadership(other)];
      expect(await Promise.all(calls)).toEqual([follower, other]);
    }));

  test('a target that cannot lead is refused, and commands continue meanwhile', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower, other } = await cluster.found();
      const asked = cluster.at(follower);
      await asked.addMember({ name: 'n4', peerUrls: [urlOf('n4')], learner: true });
      await cluster.at(other).close();
      await expect(asked.transferLeadership('n9')).rejects.toThrow(/^E_NOT_MEMBER: .*"n9".*n1, n2, n3\./u);
      await expect(asked.transferLeadership('n4')).rejects.toThrow(/^E_USAGE: n4 is a learner/u);
      await expect(asked.transferLeadership({} as string)).rejects.toThrow(/name or id/u);
      const refused = asked.transferLeadership(other).catch((error: unknown) => error);
      await cluster.pass(300);
      expect(await asked.execute(1, { timeoutMs: 50 })).toBe(2);
      expect(await refused).toMatchObject({ code: 'E_UNAVAILABLE', outcome: 'not-applied' });
      expect(cluster.leaders).toEqual([leader]);
    }));

  test('an aborted transfer does not happen later', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower, other } = await cluster.found();
      cluster.connect('cut', other);
      const controller = new AbortController();
      const call = cluster.at(follower).transferLeadership(other, { signal: controller.signal });
      await cluster.pass(300);
      controller.abort();
      await expect(call).rejects.toMatchObject({ code: 'E_ABORTED' });
      cluster.connect('heal', other);
      await cluster.pass(3000);
      expect(cluster.leaders).toEqual([leader]);
    }));

  test('a leader that is cut off does not report that it leads, and closing it ends its calls', () =>
    withMembers(core, async (cluster) => {
      const { leader } = await cluster.found();
      cluster.connect('cut', leader);
      await expect(cluster.at(leader).transferLeadership(leader, { timeoutMs: 500 })).rejects.toMatchObject({
        code: 'E_NO_LEADER',
      });
      const pending = cluster.at(leader).transferLeadership(leader, { timeoutMs: 60_000 }).catch(String);
      await cluster.at(leader).close();
      expect(await pending).toContain('E_STOPPED');
    }));

  test('a transfer that the target does not complete is tried once', () =>
    withMembers(core, async (cluster) => {
      const attempts: number[] = [];
      const { follower } = await cluster.found(() => ({ core: ignoringTransfers(core(), attempts) }));
      const call = cluster.at(follower).transferLeadership(follower);
      await expect(call).rejects.toMatchObject({
        message: expect.stringMatching(/^E_TIMEOUT: .* did not take over/u) as string,
        outcome: 'unknown',
      });
      expect(attempts).toHaveLength(1);
    }));

  test('without a name, another voter follows one that has not taken over', () =>
    withMembers(core, async (cluster) => {
      const attempts: number[] = [];
      let first: number | undefined;
      const ignores = (to: number) => to === (first ??= to);
      const { leader } = await cluster.found(() => ({ core: ignoringTransfers(core(), attempts, ignores) }));
      const call = cluster.at(leader).transferLeadership();
      await cluster.pass(1200);
      expect(await cluster.at(leader).execute(1, { timeoutMs: 100 })).toBe(2);
      expect([leader, await call]).toEqual(cluster.leaders);
      expect(attempts).toHaveLength(1);
    }));

  test('a leader that stops closes after one transfer that has failed', () =>
    withMembers(core, async (cluster) => {
      const attempts: number[] = [];
      const { leader } = await cluster.found(() => ({ core: ignoringTransfers(core(), attempts) }));
      await cluster.at(leader).close();
      expect(attempts.map((atMs) => Math.round(cluster.host.monotonicMs() - atMs))).toEqual([1000]);
    }));
});
