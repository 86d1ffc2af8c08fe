import { expect, test } from 'vitest';
import { DiskHealth } from '../../src/disk-health/disk-health.ts';
import { configOf } from '../fixtures/sample-era.ts';

test.each([
  ['majorities', {}, [0, 2, 1]],
  ['a fixed leader', { abilities: { failover: false } }, [0, Infinity, 1]],
  ['quorums of all voters', { votersNeeded: () => 3 }, [Infinity, Infinity, Infinity]],
])('with %s, three members with bad disks leave in order, and only if the others can go on', (_title, core, ranks) => {
  const healths = [1, 2, 3].map((self) => {
    const member = {
      options: { self },
      leader: 2,
      roster: { config: configOf(1, 2, 3) },
      protocols: { core: { abilities: {}, ...core } },
    };
    return new DiskHealth(member as never, {
      linkedPeers: () => [1, 2, 3].filter((id) => id !== self),
      transferLeadership: () => false,
      handOver() {},
    });
  });
  expect(healths.map((health) => health.rank())).toEqual(ranks);
  expect(healths.map((health) => health.replaceRank())).toEqual(ranks);
});
