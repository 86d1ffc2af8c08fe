import { majority } from '@quorate/runtime/internal';
import { describeMachine, optionOf } from '../directory/partition-names.ts';
import type { FailureDomain, Locality, Placement } from './placement.ts';
import { programTerms } from '../node/node-terms.ts';
import type { NodeTerms } from '../node/node-terms.ts';

/** What decides whether a node can hold a group. */
export interface PlacementNode extends Locality {
  /** The keys of the node's option `machines`. */
  readonly machines: readonly string[];
  readonly isDraining: boolean;
}

/** Returns how many of a group's voters must be available. */
export type VotersNeeded = (voters: number) => number;

/** The kinds of failure domains, from the narrowest. A group that survives the loss of one kind also survives the narrower ones. */
export const failureDomains: readonly FailureDomain[] = ['machine', 'zone', 'region'];

/** Returns a key that is equal for the nodes of one failure domain. */
export function domainKey({ region, zone, machine }: Locality, kind: FailureDomain): string {
  return JSON.stringify([region, zone, machine].slice(0, 3 - failureDomains.indexOf(kind)));
}

/** True if the node runs the machine. Every node runs the directory, whose machine is undefined. */
export function runs(node: PlacementNode, machine: string | undefined): boolean {
  return machine === undefined || node.machines.includes(machine);
}

export function isInRegions(node: Locality, { regions }: Placement): boolean {
  return regions === undefined || regions.includes(node.region);
}

/** True if the node may be given a replica of such a group, whether or not it is up. */
export function canHold(node: PlacementNode, placement: Placement, machine: string | undefined): boolean {
  return !node.isDraining && runs(node, machine) && isInRegions(node, placement);
}

/** Returns how many voters fit on the nodes, one to a node, if no domain may hold more than `perDomain`. */
export function capacity(nodes: readonly Locality[], kind: FailureDomain, perDomain: number): number {
  const used = new Map<string, number>();
  for (const node of nodes) {
    const key = domainKey(node, kind);
    used.set(key, Math.min(perDomain, (used.get(key) ?? 0) + 1));
  }
  return [...used.values()].reduce((sum, count) => sum + count, 0);
}

/**
 * Returns what the nodes lack to meet a placement and what to do about it, or undefined if they can meet it. Nodes that are down count,
 * because they may return; draining nodes do not.
 */
export function placementProblem(
  placement: Placement,
  machine: string,
  nodes: Iterable<PlacementNode>,
  votersNeeded: VotersNeeded = majority,
  terms: NodeTerms = programTerms,
): string | undefined {
  const all = [...nodes];
  const { regions, leaderRegion, survive } = placement;
  const able = all.filter((node) => canHold(node, {}, machine));
  if (able.length === 0)
    return all.some((node) => runs(node, machine))
      ? `every node with ${describeMachine(machine, terms)} is draining. Add a node that has it.`
      : `no node has ${describeMachine(machine, terms)}. Add it to the option ${optionOf(machine)[0]} of the nodes that should hold the group.`;
  const eligible = able.filter((node) => isInRegions(node, placement));
  const known = `The nodes that can hold ${describeMachine(machine, terms)} are in ${regionsOf(able)}`;
  if (eligible.length === 0)
    return `${terms.regions} allows only ${quoted(regions ?? [])}. ${known}. Add a node, or change ${terms.regions}.`;
  if (leaderRegion !== undefined && !eligible.some(({ region }) => region === leaderRegion))
    return `${terms.leaderRegion} is "${leaderRegion}". ${known}. Add a node in "${leaderRegion}", or change ${terms.leaderRegion}.`;

  const voters = placement.replicas ?? (survive !== undefined || eligible.length >= 3 ? 3 : 1);
  const which = `with ${describeMachine(machine, terms)}${regions === undefined ? '' : ` in ${quoted(regions)}`}`;
  const draining = all.filter((node) => node.isDraining && runs(node, machine) && isInRegions(node, placement)).length;
  const besides = draining === 0 ? '' : ` (not counting ${draining} draining)`;
  const spare = voters - votersNeeded(voters);
  if (spare < 0)
    return `the protocol's quorums need more than ${count(voters, 'voter')}. Raise ${terms.replicas}, or change the quorums.`;
  if (survive !== undefined && spare === 0)
    return `a group of ${count(voters, 'voter')} needs all of them, so it cannot survive the loss of a ${survive}. Raise ${terms.replicas}, or omit ${terms.survive}.`;
  const missing = survive === undefined ? 0 : voters - capacity(eligible, survive, spare);
  if (survive !== undefined && missing > 0) {
    const narrower = failureDomains.findLast((kind) => capacity(eligible, kind, spare) >= voters);
    const weaker = narrower === undefined ? `omit ${terms.survive}` : `set ${terms.survive} to "${narrower}"`;
    // With too few nodes, a weaker placement alone would be refused too.
    const lower = eligible.length < voters && placement.replicas !== undefined ? `lower ${terms.replicas} and ` : '';
    return (
      `to survive the loss of a ${survive}, ${voters} voters need at least ${Math.ceil(voters / spare)} ${survive}s with at most ${spare} in each. ` +
      `The cluster has ${count(eligible.length, 'node')} ${which}${besides}, in ${count(capacity(eligible, survive, 1), survive)}. ` +
      `Add ${count(missing, 'node')} in other ${survive}s (${terms.locality(survive)}), or ${lower}${weaker}.`
    );
  }
  if (eligible.length >= voters) return undefined;
  return `${voters} replicas need ${voters} nodes ${which}, but the cluster has ${eligible.length}${besides}. Add ${count(voters - eligible.length, 'node')}, or lower ${terms.replicas}.`;
}

/** Returns a problem if `regions` names a region without nodes. A typo there would otherwise cost replicas without notice. */
export function unknownRegionProblem(
  { regions = [] }: Placement,
  nodes: readonly Locality[],
  terms: NodeTerms,
): string | undefined {
  const unknown = regions.filter((name) => !nodes.some(({ region }) => region === name));
  if (unknown.length === 0) return undefined;
  return `no node is in ${quoted(unknown)}. The nodes are in ${regionsOf(nodes)}. Add a node there, or correct ${terms.regions}.`;
}

/** Says in two sentences that these nodes are full, and what to do about it. */
export function describeFull(nodes: readonly { readonly name: string }[]): string {
  const names = nodes.map(({ name }) => name).toSorted();
  return `Full nodes take no new replicas: ${names.join(', ')}. Delete data, raise their quota or memory, or add nodes.`;
}

function regionsOf(nodes: readonly Locality[]): string {
  return quoted([...new Set(nodes.map(({ region }) => region))].sort());
}

function quoted(names: readonly string[]): string {
  return names.map((name) => `"${name}"`).join(', ');
}

function count(amount: number, noun: string): string {
  return `${amount} ${noun}${amount === 1 ? '' : 's'}`;
}
