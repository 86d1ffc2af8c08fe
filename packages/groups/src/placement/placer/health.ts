import { describeFull, failureDomains, isInRegions, placementProblem } from '../requirements.ts';
import type { VotersNeeded } from '../requirements.ts';
import { Topology } from './topology.ts';
import type { Rule, Voter } from './topology.ts';
import type { PlacerGroup, PlacerNode } from './view.ts';
import type { NodeTerms } from '../../node/node-terms.ts';

/**
 * How a group is doing.
 *
 * - `ok`: all voters are up, and the group meets its placement.
 * - `at-risk`: all voters are up, but the group would not survive what it should, has a voter outside its regions, has a
 *   replica with a full disk or failing snapshots, or has two replicas whose nodes cannot reach each other.
 * - `under-replicated`: the group works, with fewer voters than it should have. Unless its placement sets `replicas`, that is three,
 *   except in a cluster of one node.
 * - `no-quorum`: too few voters are up for the group to work.
 */
export type GroupHealth = 'ok' | 'at-risk' | 'under-replicated' | 'no-quorum';

/** A group's health, with the reason unless it is `ok`. */
export interface HealthReport {
  readonly health: GroupHealth;
  readonly reason?: string;
}

/** Returns a function that judges groups on these nodes. Use one for all groups of a list, because it indexes the nodes. */
export function healthJudge(
  nodes: readonly PlacerNode[],
  votersNeeded?: VotersNeeded,
  terms?: NodeTerms,
): (group: PlacerGroup) => HealthReport {
  const topology = new Topology(nodes, votersNeeded);
  const isLone = nodes.filter(({ isDraining }) => !isDraining).length <= 1;
  const judge = (group: PlacerGroup, rule: Rule, voters: readonly Voter[]): HealthReport => {
    if (voters.length === 0) {
      const problem =
        group.machine === undefined ? undefined : placementProblem(group.placement, group.machine, nodes, votersNeeded, terms);
      return { health: 'no-quorum', reason: `the group has not been placed yet${problem === undefined ? '.' : `: ${problem}`}` };
    }
    const absent = voters.filter(({ state }) => state !== 'up');
    const up = voters.length - absent.length;
    const why = absent.length === 0 ? '' : `: ${[...new Set(absent.map(describeAbsence))].join(', ')}`;
    const needed = topology.votersNeeded(voters.length);
    if (up < needed)
      return { health: 'no-quorum', reason: `${up} of ${voters.length} voters are up, and ${needed} are needed${why}.` };
    const wanted = Math.max(topology.wantedVoters(rule, voters), voters.length);
    if (up < wanted) return { health: 'under-replicated', reason: `${up} of ${wanted} voters are up${why}.` };
    if (up === 1 && !isLone && group.placement.replicas === undefined)
      return {
        health: 'under-replicated',
        reason:
          'the group has 1 of 3 voters, because fewer than 3 nodes can hold it. Add nodes, or ask for 1 replica in its placement.',
      };
    const survived = topology.survived(voters);
    const level = rule.level(voters.length);
    if (survived < level)
      return {
        health: 'at-risk',
        reason: `the loss of one ${failureDomains[level - 1]} could leave the group without a quorum.`,
      };
    const outside = voters.find(({ site }) => site.node !== undefined && !isInRegions(site.node, group.placement))?.site.node;
    if (outside === undefined) return { health: 'ok' };
    return { health: 'at-risk', reason: `the voter on ${outside.name} is in "${outside.region}", outside the group's regions.` };
  };
  return (group) => {
    const rule = topology.ruleOf(group);
    const voters = topology.votersOf(group, rule);
    const report = judge(group, rule, voters);
    const needsRoom = report.health === 'no-quorum' ? voters.length === 0 : report.health !== 'ok';
    const full = needsRoom ? topology.fullObstacles(rule, voters).flatMap(({ node }) => node ?? []) : [];
    return full.length === 0 ? report : { ...report, reason: `${report.reason} ${describeFull(full)}` };
  };
}

function describeAbsence({ site: { node, isUp } }: Voter): string {
  if (node === undefined) return 'a node has been removed';
  return isUp ? `the replica on ${node.name} has failed` : `${node.name} is down`;
}
