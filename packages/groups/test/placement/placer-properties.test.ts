import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Placement } from '../../src/placement/placement.ts';
import { healthJudge } from '../../src/placement/placer/health.ts';
import type { PlacerGroup, PlacerNode, PlacerStep } from '../../src/placement/placer/view.ts';
import { placementProblem } from '../../src/placement/requirements.ts';
import { after, groupOn, newGroups, nodesAt, nodesOf, settle, working } from './model.ts';

// The oracles below try every loss and every set of nodes, and share no code with the placer.

const kinds = ['machine', 'zone', 'region'] as const;
const regions = fc.constantFrom('eu', 'us', 'ap');
const mostly = <T>(usual: T, ...rare: T[]): fc.Arbitrary<T> => fc.constantFrom(usual, usual, usual, usual, usual, ...rare);
const optional = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> => fc.option(value, { nil: undefined, freq: 2 });

const clusters = (
  liveness: fc.Arbitrary<PlacerNode['liveness']>,
  isFull = fc.constant<boolean>(false),
): fc.Arbitrary<PlacerNode[]> =>
  fc
    .array(
      fc.record({
        region: regions,
        zone: fc.constantFrom('a', 'b'),
        machine: fc.constantFrom('x', 'y'),
        machines: mostly(['room'], []),
        isDraining: mostly(false, true),
        isFull,
        liveness,
      }),
      { minLength: 1, maxLength: 9, size: 'max' },
    )
    .map((nodes) => nodes.map((node, i) => ({ ...node, id: i + 1, name: `n${i + 1}` })));

const placements = fc.record({
  replicas: optional(fc.constantFrom(1, 3, 5)),
  survive: optional(fc.constantFrom(...kinds)),
  regions: optional(fc.uniqueArray(regions, { minLength: 1 })),
  leaderRegion: optional(regions),
}) as fc.Arbitrary<Placement>;

const groupLists: fc.Arbitrary<PlacerGroup[]> = fc
  .array(
    fc.record({
      placement: placements,
      space: optional(fc.constantFrom(1, 2)),
      replicas: fc.uniqueArray(fc.record({ node: fc.integer({ min: 1, max: 7 }), isFailed: mostly(false, true) }), {
        maxLength: 5,
        selector: ({ node }) => node,
      }),
    }),
    { minLength: 1, maxLength: 12, size: 'max' },
  )
  .map((groups) => groups.map((group, i) => ({ ...group, id: i + 1, machine: 'room' })));

const quorum = (voters: number): number => Math.floor(voters / 2) + 1;
const domainOf = (node: PlacerNode, kind: number): string => [node.region, node.zone, node.machine].slice(0, 3 - kind).join();
const isAllowed = (node: PlacerNode, placement: Placement): boolean =>
  !node.isDraining && node.machines.includes('room') && (placement.regions?.includes(node.region) ?? true);

/** Returns how many kinds of domains, from the narrowest, the nodes `up` of a group of `size` survive the loss of. */
function survival(up: readonly PlacerNode[], size: number): number {
  const survives = (kind: number): boolean =>
    up.length > 0 &&
    up.every((lost) => up.filter((node) => domainOf(node, kind) !== domainOf(lost, kind)).length >= quorum(size));
  return [0, 1, 2].filter(survives).length;
}

function subsets<T>(items: readonly T[], size: number): T[][] {
  return size === 0 ? [[]] : items.flatMap((item, i) => subsets(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]));
}

function required(placement: Placement, nodes: readonly PlacerNode[], size: number): number {
  if (placement.survive !== undefined) return kinds.indexOf(placement.survive) + 1;
  const allowed = nodes.filter((node) => isAllowed(node, placement));
  return Math.max(0, ...subsets(allowed, size).map((set) => survival(set, size)));
}

/** Returns a test of whether a set of nodes meets a placement, and whether any set of `usable` nodes does. */
function judge(placement: Placement, nodes: readonly PlacerNode[], usable: readonly PlacerNode[]) {
  const allowed = nodes.filter((node) => isAllowed(node, placement));
  const size = placement.replicas ?? (allowed.length >= 3 || placement.survive !== undefined ? 3 : 1);
  const level = required(placement, nodes, size);
  const meets = (set: readonly PlacerNode[]): boolean =>
    set.length === size &&
    set.every((node) => allowed.includes(node)) &&
    survival(set, size) >= level &&
    (placement.leaderRegion === undefined || set.some(({ region }) => region === placement.leaderRegion));
  return { meets, size, canBeMet: subsets(usable, size).some(meets) };
}

function checkStep(step: PlacerStep, before: PlacerGroup, nodes: readonly PlacerNode[]): void {
  const group = after(before, step);
  const [was, is] = [working(before, nodes), working(group, nodes)];
  const size = group.replicas.length;
  expect(new Set(group.replicas.map(({ node }) => node)).size).toBe(size);
  expect(is.length).toBeGreaterThanOrEqual(quorum(size));
  if (step.type === 'transfer' || step.type === 'place') expect(is.map(({ id }) => id)).toContain(group.leader);
  const added = step.type === 'move' ? step.added : step.type === 'place' ? step.nodes : [];
  expect(nodes.filter(({ id, isFull }) => isFull === true && added.includes(id))).toEqual([]);
  if (step.type !== 'move') return;
  expect(was.length).toBeGreaterThanOrEqual(quorum(before.replicas.length));
  expect(is.filter((node) => step.added.includes(node.id) && isAllowed(node, group.placement))).toHaveLength(step.added.length);
  const owed = Math.min(survival(was, before.replicas.length), required(group.placement, nodes, size));
  expect(survival(is, size)).toBeGreaterThanOrEqual(owed);
}

describe('from any state, the placer', () => {
  it('converges by steps that keep a quorum, the regions and what the group survives', async () => {
    const property = fc.property(clusters(mostly('up', 'down', 'dead'), mostly(false, true)), groupLists, (nodes, groups) => {
      const { steps } = settle({ nodes, groups }, (step, before) => checkStep(step, before, nodes));
      expect(settle({ nodes, groups }).steps).toEqual(steps);
    });
    await fc.assert(property);
  });

  it('meets every placement that the nodes which are up can meet', async () => {
    let met = 0;
    const property = fc.property(clusters(mostly('up', 'dead')), groupLists, (nodes, groups) => {
      const up = nodes.filter(({ liveness }) => liveness === 'up');
      for (const group of settle({ nodes, groups }).groups) {
        const { placement, replicas } = group;
        const voters = working(group, nodes);
        const { meets, size, canBeMet } = judge(placement, nodes, up);
        if (!canBeMet || (replicas.length > 0 && voters.length < quorum(replicas.length))) continue;
        // A group with the default size keeps the place of a voter that is lost or draining.
        if (
          size === 1 &&
          placement.replicas === undefined &&
          voters.filter(({ isDraining }) => !isDraining).length < replicas.length
        )
          continue;
        expect(meets(voters) && voters.length === replicas.length, JSON.stringify(group)).toBe(true);
        const isShort = size === 1 && placement.replicas === undefined && nodes.length > 1;
        expect(healthJudge(nodes)(group).health).toBe(isShort ? 'under-replicated' : 'ok');
        const leader = voters.find(({ id }) => id === group.leader);
        expect(leader?.region).toBe(placement.leaderRegion ?? leader?.region);
        met++;
      }
    });
    await fc.assert(property);
    expect(met).toBeGreaterThan(50);
  });
});

it('places a new group beside full nodes as well as without them, or not at all', async () => {
  const property = fc.property(clusters(fc.constant('up'), fc.boolean()), placements, (nodes, placement) => {
    fc.pre(judge(placement, nodes, nodes).canBeMet);
    const roomy = nodes.filter(({ isFull }) => isFull !== true);
    const { meets, canBeMet } = judge(placement, nodes, roomy);
    for (const group of settle({ nodes, groups: newGroups(1, placement) }).groups) {
      expect(canBeMet ? meets(working(group, nodes)) : group.replicas.length === 0).toBe(true);
      expect(healthJudge(nodes)(group).reason?.includes('Full nodes') ?? false).toBe(!canBeMet);
    }
  });
  await fc.assert(property, { numRuns: 50 });
});

it('refuses exactly the placements that no set of nodes meets', async () => {
  const property = fc.property(clusters(mostly('up', 'dead')), placements, (nodes, placement) => {
    expect(placementProblem(placement, 'room', nodes) === undefined).toBe(judge(placement, nodes, nodes).canBeMet);
  });
  await fc.assert(property);
});

it('gives a new node its share of replicas and leaders within 10 %, and moves no more than that', async () => {
  const property = fc.property(fc.integer({ min: 100, max: 300 }), fc.integer({ min: 3, max: 6 }), (count, old) => {
    const nodes = nodesAt(...Array.from({ length: old + 1 }, () => 'eu'));
    const placed = settle({ nodes: nodes.slice(0, old), groups: newGroups(count) }).groups;
    const { groups, steps } = settle({ nodes, groups: placed });
    for (const { id } of nodes) {
      const replicas = groups.filter((group) => group.replicas.some(({ node }) => node === id)).length;
      expect(Math.abs(replicas / ((3 * count) / nodes.length) - 1)).toBeLessThanOrEqual(0.1);
      expect(Math.abs(groups.filter(({ leader }) => leader === id).length / (count / nodes.length) - 1)).toBeLessThanOrEqual(0.1);
    }
    expect(steps.filter(({ type }) => type === 'move').length).toBeLessThanOrEqual((3 * count) / nodes.length);
  });
  await fc.assert(property, { numRuns: 5, examples: [[200, 3]] });
});

it('gives every node its share of each space and of all groups, also after nodes have joined', async () => {
  const sizes = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 2, maxLength: 4 });
  const property = fc.property(sizes, fc.integer({ min: 3, max: 5 }), fc.integer({ min: 1, max: 3 }), (counts, old, added) => {
    const all = nodesAt(...Array.from({ length: old + added }, () => 'eu'));
    // The first groups have no space. Spaces grow in turns, which a placer that only counts totals would put on alternate nodes.
    const turns = counts.flatMap((count, space) =>
      Array.from({ length: count }, (_, turn) => ({ turn, space: space || undefined })),
    );
    let groups = turns
      .toSorted((a, b) => a.turn - b.turn)
      .map(({ space }, i): PlacerGroup => ({ ...groupOn([], {}, i + 1), space }));
    for (const nodes of [all.slice(0, old), all]) {
      ({ groups } = settle({ nodes, groups }));
      for (let space = 0; space < counts.length; space++) {
        const own = groups.filter((group) => space === 0 || group.space === space);
        const spread = (has: (group: PlacerGroup, node: number) => boolean): number => {
          const held = nodes.map(({ id }) => own.filter((group) => has(group, id)).length);
          return Math.max(...held) * 0.96 - Math.min(...held);
        };
        expect(spread((group, node) => nodesOf(group).includes(node))).toBeLessThanOrEqual(2);
        expect(spread((group, node) => group.leader === node)).toBeLessThanOrEqual(2);
      }
    }
  });
  await fc.assert(property, { numRuns: 10 });
});
