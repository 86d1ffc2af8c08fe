import { describe, expect, it } from 'vitest';
import { planCompare, planSweep } from '../../src/studies/compare/compare-plan.ts';
import { withProtocolOptions } from '../../src/studies/distance/protocol-options.ts';
import { settingsAt } from '../../src/studies/distance/settings-at.ts';
import { describeSystems } from '../../src/config/describe-config.ts';
import type { Distance } from '../../src/report/result/cell.ts';
import { distanceWarnings, movedTo } from '../../src/systems/distance/placement.ts';
import { shortSettings } from '../fixtures/bench-run.ts';
import { builtInChoices } from '../fixtures/compare-choices.ts';
import { pointsOf } from '../fixtures/compare-points.ts';

describe('the flags for a distance', () => {
  it.each([
    ['--round-trips FILE', [5, 'Virginia', ['Virginia']]],
    ['--round-trips FILE --placement tokyo,tokyo,oregon --leader OREGON', [3, 'Oregon', ['Oregon']]],
    ['--round-trips FILE --members 7 --client-sites Ireland,Tokyo', [7, 'Virginia', ['Ireland', 'Tokyo']]],
    ['--round-trip 2.5 --members 4', [4, 'site 1', ['site 1']]],
  ])('place members, leader and clients for %s', (flags, expected) => {
    expect(pointsOf(flags).map(({ members, distance }) => [members, distance?.leader, distance?.clients])).toEqual([expected]);
  });

  it.each([
    ['--round-trip 20 --round-trips FILE', /^E_FLAG_CONFLICT: --round-trip and --round-trips/u],
    ['--round-trip 20 --leader Tokyo', /^E_FLAG_MISSING: --leader needs sites/u],
    ['--round-trip sites.csv', /^E_FLAG_VALUE: .*give --round-trips FILE/u],
    ['--round-trips FILE --placement Tokio', /^E_FLAG_VALUE: .*Did you mean Tokyo\?/u],
    ['--round-trips FILE --placement Tokyo,Oregon --members 3', /^E_FLAG_CONFLICT: --placement has 2 members/u],
    ['--round-trips FILE --members 3,5 --leader Tokyo', /^E_FLAG_CONFLICT: --leader is Tokyo, where no member is/u],
    ['--round-trips FILE --client-sites Tokyo,tokyo', /^E_FLAG_VALUE: --client-sites lists Tokyo twice/u],
    [`--round-trips FILE --placement ${Array.from({ length: 10 }, () => 'Tokyo').join(',')}`, /^E_FLAG_RANGE: 10 members/u],
    ['--round-trips FILE --election-timeout 250', /^E_FLAG_RANGE: .*257 ms\. Give --election-timeout 1285/u],
    ['--members 3,10', /^E_FLAG_RANGE: --members must be in the range 1 to 9, but is 10/u],
    ['--members 3,x', /^E_FLAG_VALUE: --members must be an integer/u],
    ['--value-bytes 16,016', /^E_FLAG_VALUE: --value-bytes lists 016 twice/u],
    ['--simulated --config a.mjs --members 3,5', /^E_FLAG_CONFLICT: --simulated takes one value/u],
  ])('refuse %s', (flags, error) => {
    expect(() => pointsOf(flags)).toThrow(error);
  });

  it('warn of settings that are too short, until the advice is followed', () => {
    const distance = pointsOf('--round-trip 400')[0]?.distance as Distance;
    expect(distanceWarnings(distance, { electionTimeoutMs: 700, measureSeconds: 2 })).toEqual([
      expect.stringContaining('Raise it to 800 ms'),
      expect.stringContaining('--seconds 4'),
    ]);
    expect(distanceWarnings(distance, { electionTimeoutMs: 800, measureSeconds: 4 })).toEqual([]);
  });

  it('lengthen the rounds unless --seconds is given', () => {
    const seconds = (...given: string[]) =>
      settingsAt(pointsOf('--round-trip 400'), shortSettings(), new Set(given)).measureSeconds;
    expect([seconds(), seconds('seconds')]).toEqual([4, shortSettings().measureSeconds]);
  });

  it('keep the number of members in each site when the leader is moved', () => {
    expect([0, 1, 2].map((leader) => movedTo(['a', 'a', 'b'], leader, 'a').join(''))).toEqual(['aab', 'aab', 'baa']);
  });
});

describe('--protocol-options', () => {
  const paxos = builtInChoices({ protocols: ['multi-paxos'] });
  const own = builtInChoices({
    systems: describeSystems({ mine: { core: () => Promise.reject(new Error('unused')) } }, 'a.mjs'),
  });
  const read = (choices: typeof paxos, text: string, members = '5') =>
    withProtocolOptions(choices, text.split(','), pointsOf(`--members ${members}`), {
      electionTimeoutMs: 1000,
      heartbeatMs: 100,
    });

  it('is recorded in every system', async () => {
    const { systems } = planCompare(await read(paxos, 'q1Size=4,q2Size=2'));
    expect(systems.map(({ system }) => system.protocolOptions)).toEqual([{ q1Size: 4, q2Size: 2 }]);
  });

  it('is joined by a lease, which must fit the timers and the cores', async () => {
    const leased = (leaseMs: number, choices = paxos) =>
      withProtocolOptions(choices, [], [], { electionTimeoutMs: 1000, heartbeatMs: 100, leaseMs });
    expect(planCompare(await leased(200)).systems.map(({ system }) => system.leaseMs)).toEqual([200]);
    for (const ms of [199, 1001]) await expect(leased(ms)).rejects.toThrow(/^E_FLAG_RANGE: --read-lease/u);
    await expect(leased(200, own)).rejects.toThrow(/^E_FLAG_CONFLICT: --read-lease/u);
  });

  it('is refused if it does not fit a protocol, a size of the sweep or a core of a config', async () => {
    await expect(read(builtInChoices(), 'q2Size=2')).rejects.toThrow(/^E_FLAG_VALUE: for raft, .*q2Size.*--protocols\.$/u);
    await expect(read(paxos, 'q1Size=4,q2Size=2', '5,7')).rejects.toThrow(/^E_QUORUM_SIZES/u);
    await expect(read(paxos, 'q2Size')).rejects.toThrow(/Use the form NAME=VALUE/u);
    await expect(read(own, 'preVote=false')).rejects.toThrow(/^E_FLAG_CONFLICT: .*mine has its own core/u);
  });
});

describe('the plan of a sweep', () => {
  const choices = builtInChoices({ workloads: ['put', 'lock'] });

  it('is the usual plan for a single point', () => {
    expect(planSweep(choices, pointsOf('--members 3'))).toStrictEqual(planCompare(choices));
  });

  it('has a contest for each point, but only one value size for locks', () => {
    const { contests, systems } = planSweep(choices, pointsOf('--members 3,5 --value-bytes 16,1024'));
    expect(contests.map(({ id, systems: [one], laterPoint }) => [id, one?.system.members, laterPoint?.valueBytes])).toEqual([
      ['synced-put-closed-3-members-16-bytes', 3, undefined],
      ['synced-lock-closed-3-members', 3, undefined],
      ['synced-put-closed-3-members-1024-bytes', 3, 1024],
      ['synced-put-closed-5-members-16-bytes', 5, 16],
      ['synced-lock-closed-5-members', 5, 16],
      ['synced-put-closed-5-members-1024-bytes', 5, 1024],
    ]);
    expect(systems.map(({ system }) => system.members)).toEqual([3, 3]);
  });
});
