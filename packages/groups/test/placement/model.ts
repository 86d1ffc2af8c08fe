import { expect } from 'vitest';
import type { Placement } from '../../src/placement/placement.ts';
import { planSteps } from '../../src/placement/placer/plan.ts';
import type { PlacerGroup, PlacerNode, PlacerStep, PlacerView } from '../../src/placement/placer/view.ts';

/** Makes nodes with the ids 1, 2, … from locations such as `eu`, `eu/a` or `eu/a/m1`. Each is on its own machine by default. */
export function nodesAt(...locations: readonly string[]): PlacerNode[] {
  return locations.map((location, i) => {
    const [region = '', zone = 'a', machine = `m${i}`] = location.split('/');
    return { id: i + 1, name: `n${i + 1}`, region, zone, machine, machines: ['room'], isDraining: false, liveness: 'up' };
  });
}

export function groupOn(nodes: readonly number[], placement: Placement = {}, id = 1): PlacerGroup {
  return { id, machine: 'room', placement, replicas: nodes.map((node) => ({ node })), leader: nodes[0] };
}

export function newGroups(count: number, placement: Placement = {}): PlacerGroup[] {
  return Array.from({ length: count }, (_, i) => groupOn([], placement, i + 1));
}

export function changed(nodes: readonly PlacerNode[], ids: readonly number[], change: Partial<PlacerNode>): PlacerNode[] {
  return nodes.map((node) => (ids.includes(node.id) ? { ...node, ...change } : node));
}

export function nodesOf(group: PlacerGroup | undefined): number[] {
  return (group?.replicas ?? []).map(({ node }) => node).sort((a, b) => a - b);
}

/** Returns the nodes of the voters that work. */
export function working({ replicas, machine }: PlacerGroup, nodes: readonly PlacerNode[]): PlacerNode[] {
  return replicas.flatMap(({ node: id, change, isFailed }) => {
    const node = nodes.find((one) => one.id === id);
    const works = node?.liveness === 'up' && isFailed !== true && (machine === undefined || node.machines.includes(machine));
    return works && change !== 'joining' ? [node] : [];
  });
}

/** Returns a group after a step has completed. */
export function after(group: PlacerGroup, step: PlacerStep): PlacerGroup {
  if (step.type === 'transfer') return { ...group, leader: step.to };
  if (step.type === 'place') return { ...group, replicas: step.nodes.map((node) => ({ node })), leader: step.leader };
  if (step.type === 'cancel')
    return { ...group, replicas: group.replicas.flatMap(({ change, ...replica }) => (change === 'joining' ? [] : [replica])) };
  const kept = group.replicas.filter(({ node }) => step.nodes.includes(node) && !step.added.includes(node));
  return { ...group, replicas: [...kept, ...step.added.map((node) => ({ node }))] };
}

/** Takes all steps, round after round, until there are none. Groups elect a leader whenever theirs does not work. */
export function settle(
  view: PlacerView,
  onStep?: (step: PlacerStep, before: PlacerGroup) => void,
): { groups: PlacerGroup[]; rounds: number; steps: PlacerStep[] } {
  const steps: PlacerStep[] = [];
  let { groups } = view;
  for (let rounds = 0; rounds < 100; rounds++) {
    const led = groups.map((group) => {
      const ids = working(group, view.nodes).map(({ id }) => id);
      return ids.includes(group.leader ?? 0) ? group : { ...group, leader: ids[0] };
    });
    const next = planSteps({ ...view, groups: led });
    if (next.length === 0) return { groups: led, rounds, steps };
    const byGroup = new Map(next.map((step) => [step.group, step]));
    expect(byGroup.size).toBe(next.length);
    steps.push(...next);
    groups = led.map((group) => {
      const step = byGroup.get(group.id);
      if (step !== undefined) onStep?.(step, group);
      return step === undefined ? group : after(group, step);
    });
  }
  throw new Error('the placer does not converge');
}
