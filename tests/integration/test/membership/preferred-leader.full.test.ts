import { describe, expect, test } from 'vitest';
import { ignoringTransfers, protocols, urlOf, withMembers } from '../fixtures/virtual-members.ts';

// These tests run in virtual time, but minutes of it cost too much CPU for the quick tier.
describe.each(protocols)('%s', { timeout: 60_000 }, (_name, core) => {
  test('the preferred leader gets the leadership, and waits longer each time that it loses it soon', () =>
    withMembers(core, async (cluster) => {
      const options = { preferredLeader: 'n2' };
      await cluster.found(() => options);
      await cluster.until(() => cluster.leader === 'n2');
      const waits: number[] = [];
      for (const leadMs of [1000, 1000, 61_000]) {
        await cluster.pass(leadMs);
        expect(cluster.leader).toBe('n2');
        await cluster.at('n2').close();
        await cluster.until(() => cluster.leader !== 'n2');
        await cluster.openFounder('n2', options);
        const startMs = cluster.host.monotonicMs();
        await cluster.until(() => cluster.leader === 'n2');
        waits.push(Math.floor((cluster.host.monotonicMs() - startMs) / 3000));
      }
      expect(waits).toEqual([2, 4, 1]);
    }));

  test('transfers to the preferred leader back off while they fail, and none starts while it is down', () =>
    withMembers(core, async (cluster) => {
      const attempts: number[] = [];
      const { leader } = await cluster.found();
      const preferredLeader = leader === 'n1' ? 'n2' : 'n1';
      for (const name of ['n1', 'n2', 'n3']) await cluster.at(name).close();
      const options = { preferredLeader, core: ignoringTransfers(core(), attempts) };
      for (const name of ['n1', 'n2', 'n3']) if (name !== preferredLeader) await cluster.openFounder(name, options);
      await cluster.pass(8000);
      expect(attempts).toEqual([]);
      await cluster.openFounder(preferredLeader, options);
      await cluster.until(() => attempts.length === 3);
      expect(attempts.slice(1).map((atMs, i) => Math.floor((atMs - (attempts[i] ?? 0)) / 1000))).toEqual([6, 12]);
    }));

  test('a preferred leader that reaches only the leader is not handed the leadership until its links return', () =>
    withMembers(core, async (cluster) => {
      const attempts: number[] = [];
      const names = ['n1', 'n2', 'n3', 'n4', 'n5'];
      const members = Object.fromEntries(names.map((name) => [name, urlOf(name)]));
      const options = { members, preferredLeader: 'n1', core: ignoringTransfers(core(), attempts) };
      for (const name of names.slice(1)) await cluster.open(name, options);
      await cluster.at('n2').execute(1, { timeoutMs: 30_000 });
      const others = names.slice(1).filter((name) => name !== cluster.leader);
      cluster.connect('cut', 'n1', others);
      await cluster.open('n1', options);
      await cluster.pass(5000);
      expect(await cluster.at('n1').execute(1)).toBe(2);
      expect(attempts).toEqual([]);
      cluster.connect('heal', 'n1', others);
      await cluster.until(() => attempts.length === 1);
    }));

  test.each([
    ['each prefers the next', (name: string) => `n${(Number(name[1]) % 3) + 1}`, /it prefers n\d\. Give all members the same/u],
    ['it names nobody', () => 'n9', /preferred leader n9: no member has that name/u],
  ])('leadership stays where it is if %s', (_what, preferenceOf, warning) => {
    return withMembers(core, async (cluster) => {
      const { leader } = await cluster.found((name) => ({ preferredLeader: preferenceOf(name) }));
      await cluster.pass(10_000);
      expect(cluster.leaders).toEqual([leader]);
      expect(cluster.log.filter((line) => warning.test(line))).toHaveLength(1);
    });
  });
});
