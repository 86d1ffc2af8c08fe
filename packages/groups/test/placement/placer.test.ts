import { describe, expect, it } from 'vitest';
import { resolvePlacement } from '../../src/placement/placement-rules.ts';
import type { Placement } from '../../src/placement/placement.ts';
import { healthJudge } from '../../src/placement/placer/health.ts';
import { planSteps } from '../../src/placement/placer/plan.ts';
import type { PlacerGroup, PlacerNode } from '../../src/placement/placer/view.ts';
import { votersProblem } from '../../src/placement/placer/voters-problem.ts';
import { placementProblem } from '../../src/placement/requirements.ts';
import { changed, groupOn, newGroups, nodesAt, nodesOf, settle } from './model.ts';

const three = nodesAt('eu', 'us', 'ap');
const six = nodesAt('eu', 'us', 'ap', 'eu', 'us', 'ap');
const settled = (nodes: PlacerNode[], group: PlacerGroup): PlacerGroup => settle({ nodes, groups: [group] }).groups[0] ?? group;
const stepsFor = (nodes: PlacerNode[], ...groups: PlacerGroup[]) => planSteps({ nodes, groups });

describe('a placement', () => {
  it.each([
    [{ replicas: 2 }, 'replicas is 2 (allowed: 1, 3, 5)'],
    [{ survives: 'zone' }, 'unknown option survives'],
    [{ regions: [] }, 'regions is []'],
    [{ regions: 'eu' }, 'regions is "eu"'],
    [{ replicas: 1, survive: 'zone' }, 'one replica cannot survive'],
    [{ regions: ['eu'], leaderRegion: 'us' }, 'leaderRegion "us" is not among regions'],
    ['region', 'allowed: an object'],
  ])('is invalid as %j', (given, text) => {
    expect(() => resolvePlacement(given as Placement)).toThrow(text);
  });

  it.each<[Placement, string, string]>([
    [{}, 'hall', 'no node has the machine "hall"'],
    [{ regions: ['ap'] }, 'room', 'are in "eu", "us"'],
    [{ leaderRegion: 'ap' }, 'room', 'Add a node in "ap"'],
    [{ replicas: 5 }, 'room', 'but the cluster has 3. Add 2 nodes'],
    [
      { survive: 'region' },
      'room',
      'in 2 regions. Add 1 node in other regions (the option region of openNode), or set survive to "zone"',
    ],
  ])('%j of %s is refused with what is missing', (placement, machine, text) => {
    expect(placementProblem(placement, machine, nodesAt('eu/a', 'eu/b', 'us'))).toContain(text);
  });

  it("follows the protocol's quorums", () => {
    const five = { replicas: 5, survive: 'region' } as const;
    expect(placementProblem(five, 'room', six)).toBeUndefined();
    expect(placementProblem(five, 'room', six, (voters) => voters - 1)).toContain('at least 5 regions');
  });

  it('refuses chosen nodes that the placer would leave again', () => {
    expect(votersProblem(groupOn([]), [1, 2, 6], six)).toBeUndefined();
    expect(votersProblem(groupOn([]), [1, 2, 4], six)).toContain('loss of a region');
    expect(votersProblem(groupOn([]), [1, 2, 2], six)).toContain('3 different nodes, not 2');
    expect(votersProblem(groupOn([], { regions: ['eu'] }), [2], six)).toContain('n2 is in "us"');
  });
});

describe('a group with one voter', () => {
  it.each<[string, PlacerNode[], Placement]>([
    ['ok', nodesAt('eu'), {}],
    ['under-replicated', nodesAt('eu', 'eu'), {}],
    ['ok', nodesAt('eu', 'eu'), { replicas: 1 }],
    ['under-replicated', three, { regions: ['eu'] }],
  ])('is %s (case %#)', (health, nodes, placement) => {
    expect(healthJudge(nodes)(settled(nodes, groupOn([], placement))).health).toBe(health);
  });
});

describe('the placer', () => {
  it('restores the voters after the loss of a region, and moves back with the leader when it returns', () => {
    const group = settled(six, groupOn([], { replicas: 5, leaderRegion: 'ap' }));
    const eight = nodesAt('eu', 'us', 'ap', 'eu', 'us', 'ap', 'eu', 'us');
    const down = changed(eight, [3, 6], { liveness: 'down' });
    expect(nodesOf(settled(down, group))).toEqual(nodesOf(group));
    expect(healthJudge(down)(group)).toMatchObject({ health: 'under-replicated', reason: expect.stringContaining('n3 is down') });

    const dead = changed(eight, [3, 6], { liveness: 'dead' });
    const healed = settled(dead, group);
    expect(healthJudge(dead)(healed)).toEqual({ health: 'at-risk', reason: expect.stringContaining('loss of one') });
    const back = settled(eight, healed);
    expect(healthJudge(eight)(back)).toEqual({ health: 'ok' });
    expect([3, 6]).toContain(back.leader);
  });

  it('grows a default group with the nodes, and shrinks it only to fit its regions', () => {
    expect(nodesOf(settled(three.slice(0, 2), groupOn([1])))).toEqual([1]);
    expect(nodesOf(settled(three, groupOn([1])))).toEqual([1, 2, 3]);
    expect(nodesOf(settled(three, groupOn([1, 2, 3], { regions: ['us'] })))).toEqual([2]);
    expect(stepsFor(changed(three, [3], { isDraining: true }), groupOn([1, 2, 3]))).toEqual([]);
    expect(stepsFor(changed(three, [3], { liveness: 'dead' }), groupOn([1, 2, 3]))).toEqual([]);
    expect(stepsFor(changed(three, [3], { liveness: 'dead', isDraining: true }), groupOn([1, 2, 3]))).toEqual([]);
    expect(stepsFor(three.slice(0, 2), groupOn([1, 2, 3]))).toEqual([]);
  });

  it('replaces a failed replica on its own node only if no other is as good', () => {
    const group = { ...groupOn([1, 2]), replicas: [{ node: 1 }, { node: 2 }, { node: 3, isFailed: true }] };
    expect(stepsFor(three, group)).toMatchObject([{ type: 'move', added: [3] }]);
    expect(stepsFor(six, group)).toMatchObject([{ type: 'move', added: [6] }]);
  });

  it('leaves a move in progress alone, unless its joiner is lost', () => {
    const replicas = [{ node: 1 }, { node: 2 }, { node: 3, change: 'leaving' }, { node: 6, change: 'joining' }] as const;
    const group = { ...groupOn([1], { leaderRegion: 'us' }), replicas };
    expect(stepsFor(changed(six, [6], { liveness: 'down' }), group)).toEqual([]);
    expect(stepsFor(changed(six, [6], { liveness: 'dead' }), group)).toEqual([{ type: 'cancel', group: 1 }]);
  });

  it('cancels the replacement of a replica that runs again on the same node, once another voter is lost', () => {
    const replicas = [{ node: 1 }, { node: 2 }, { node: 3, change: 'leaving' }, { node: 3, change: 'joining' }] as const;
    const group = { ...groupOn([1]), replicas };
    expect(stepsFor(three, group)).toEqual([]);
    expect(stepsFor(changed(three, [2], { liveness: 'dead' }), group)).toEqual([{ type: 'cancel', group: 1 }]);
  });

  it('does nothing to a group without a quorum', () => {
    const nodes = changed(six, [2, 3], { liveness: 'dead' });
    expect(stepsFor(nodes, groupOn([1, 2, 3]))).toEqual([]);
    expect(healthJudge(nodes)(groupOn([1, 2, 3])).health).toBe('no-quorum');
  });

  it('copies two large groups to a node at a time, the most endangered first, and 1,000 small ones in eight rounds', () => {
    const nodes = changed(nodesAt('eu', 'eu', 'eu', 'eu', 'eu', 'eu'), [5], { liveness: 'dead' });
    const large = (id: number, on: number[]): PlacerGroup => ({ ...groupOn(on, { replicas: 5 }, id), bytes: 2 ** 30 });
    const copying = { ...large(3, [1]), replicas: [...large(3, [1, 2, 3, 4]).replicas, { node: 6, change: 'joining' } as const] };
    const steps = stepsFor(nodes, large(1, [1, 2, 3, 4, 5]), large(2, [1, 2, 3, 5, 7]), copying);
    expect(steps.filter(({ type }) => type === 'move')).toMatchObject([{ group: 2 }]);
    const small = Array.from({ length: 1000 }, (_, i) => groupOn([1 + (i % 3)], {}, i + 1));
    expect(settle({ nodes: three, groups: small }).rounds).toBeLessThanOrEqual(8);
  });

  it('does not balance the replicas of pinned groups', () => {
    const groups = settle({ nodes: three, groups: newGroups(6) }).groups;
    expect(stepsFor(six, ...groups)).not.toEqual([]);
    expect(stepsFor(six, ...groups.map((group) => ({ ...group, isPinned: true })))).toEqual([]);
  });

  it('places a partition on the nodes that have the least of its space, whatever else they hold', () => {
    const others = [2, 3, 4].map((id) => ({ ...groupOn([4, 5, 6], {}, id), isPinned: true }));
    const partitions = [
      { ...groupOn([1, 2, 3]), space: 1 },
      { ...groupOn([], {}, 5), space: 1 },
    ];
    expect(stepsFor(six, ...others, ...partitions)[0]).toMatchObject({ type: 'place', nodes: [5, 4, 6] });
  });

  it('leaves a full node its replicas and leaders, and names it where it is the obstacle', () => {
    const full = changed(three, [3], { isFull: true });
    expect(stepsFor(full, groupOn([3, 1, 2]))).toEqual([]);
    expect(settled(full, groupOn([1, 2, 3], { leaderRegion: 'ap' })).leader).toBe(3);
    expect(nodesOf(settled(full, { ...groupOn([1]), machine: undefined }))).toEqual([1, 2, 3]);

    const group = groupOn([1, 2, 3]);
    const dead = changed(changed(six, [3], { liveness: 'dead' }), [6], { isFull: true });
    const healed = settled(dead, group);
    expect(nodesOf(healed)).toEqual([1, 2, 4]);
    expect(healthJudge(dead)(healed)).toEqual({ health: 'at-risk', reason: expect.stringContaining('no new replicas: n6.') });
    expect(healthJudge(changed(changed(six, [3, 6], { liveness: 'dead' }), [5], { isFull: true }))(healed).reason).not.toContain(
      'Full',
    );
    expect(stepsFor(changed(changed(six, [3], { isDraining: true }), [6], { isFull: true }), group)).toEqual([]);
  });

  it.each([
    [['eu', 'us'], 1],
    [['eu', 'us', 'ap', 'eu'], 3],
    [['eu', 'us', 'ap', 'eu', 'us'], 5],
    [['eu', 'us', 'ap', 'eu', 'eu'], 3],
  ])('gives the directory on %j %i voters', (locations, voters) => {
    expect(nodesOf(settled(nodesAt(...locations), { ...groupOn([1]), machine: undefined }))).toHaveLength(voters);
  });
});
