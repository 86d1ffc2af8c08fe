import { describeMachine } from '../../directory/partition-names.ts';
import type { NodeId } from '../../identifiers.ts';
import { describeFull, failureDomains, runs } from '../requirements.ts';
import type { VotersNeeded } from '../requirements.ts';
import { Topology } from './topology.ts';
import type { PlacerGroup, PlacerNode } from './view.ts';
import { programTerms } from '../../node/node-terms.ts';
import type { NodeTerms } from '../../node/node-terms.ts';

/** Returns why a new group would not be placed, if that is because nodes are full. */
export function roomProblem(
  group: Pick<PlacerGroup, 'machine' | 'placement'>,
  nodes: readonly PlacerNode[],
  votersNeeded?: VotersNeeded,
): string | undefined {
  const topology = new Topology(nodes, votersNeeded);
  const full = topology.fullObstacles(topology.ruleOf(group), []).flatMap(({ node }) => node ?? []);
  return full.length === 0 ? undefined : `the nodes that have room cannot meet the placement. ${describeFull(full)}`;
}

/** Returns why voters on the `chosen` nodes would not meet a group's placement, so that the placer would move them again. */
export function votersProblem(
  group: Pick<PlacerGroup, 'machine' | 'placement'>,
  chosen: readonly NodeId[],
  nodes: readonly PlacerNode[],
  votersNeeded?: VotersNeeded,
  terms: NodeTerms = programTerms,
): string | undefined {
  const topology = new Topology(nodes, votersNeeded);
  const rule = topology.ruleOf(group);
  const sites = [...new Set(chosen)].map((id) => topology.site(id));
  const advice = 'Choose other nodes, or change the placement first.';
  for (const site of sites.filter((one) => !rule.eligible.has(one))) {
    const { node } = site;
    if (node === undefined) return 'one of the nodes is not in the cluster. List the nodes, and choose among them.';
    if (node.isDraining) return `${node.name} is draining. Choose another node.`;
    if (!runs(node, group.machine))
      return `${node.name} does not have ${describeMachine(group.machine ?? '', terms)}. Choose another node.`;
    return `${node.name} is in "${node.region}", outside the group's regions. ${advice}`;
  }
  const wanted = topology.wantedVoters(rule, []);
  if (sites.length !== wanted) return `the placement asks for ${wanted} different nodes, not ${sites.length}. ${advice}`;
  const level = rule.level(wanted);
  if (topology.survived(sites.map((site) => ({ site, state: 'up' }))) < level)
    return `on these nodes the group would not survive the loss of a ${failureDomains[level - 1]}. ${advice}`;
  const { leaderRegion } = group.placement;
  if (leaderRegion === undefined || sites.some(({ node }) => node?.region === leaderRegion)) return undefined;
  return `none of the nodes is in the ${terms.leaderRegion} "${leaderRegion}". ${advice}`;
}
