import { weightOf } from './load.ts';
import { sharing } from './topology.ts';
import type { Rule, Site, Topology, Voter } from './topology.ts';

// What speaks against a voter, from the gravest. Each weight exceeds all that the lighter ones can add up to in a group.
const weights = {
  lost: 8 ** 7,
  crowded: [8 ** 6, 8 ** 5, 8 ** 4],
  unwanted: 8 ** 3,
  noLeaderRegion: 8 ** 2,
  copy: 8,
  reluctance: 1,
};

/** Judges the sets of voters of one size under one rule. */
export class Chooser {
  private readonly rule: Rule;
  private readonly size: number;
  private readonly level: number;
  private readonly perDomain: number;

  constructor(topology: Topology, rule: Rule, size: number) {
    this.rule = rule;
    this.size = size;
    this.level = rule.level(size);
    this.perDomain = size - topology.votersNeeded(size);
  }

  /** Returns how much worse a set becomes by a node's location. It is negative for the first voter in the leader's region. */
  locationCost(others: readonly Voter[], site: Site): number {
    let cost = this.regionCost(others, site);
    for (let kind = Math.min(this.level - 1, 1); kind >= 0 && sharing(others, site, kind) >= this.perDomain; kind--)
      cost += weights.crowded[kind] ?? 0;
    return cost;
  }

  /** Returns the part of `locationCost` that all nodes of a region have. The rest is never negative. */
  regionCost(others: readonly Voter[], site: Site): number {
    const neighbours = sharing(others, site, 2);
    const crowding = this.level === 3 && neighbours >= this.perDomain ? (weights.crowded[2] ?? 0) : 0;
    const { leaderRegion } = this.rule.placement;
    return leaderRegion !== undefined && neighbours === 0 && site.node?.region === leaderRegion
      ? crowding - weights.noLeaderRegion
      : crowding;
  }

  /** True if no set is better, which is much cheaper to find out than the best set. */
  isFlawless(voters: readonly Voter[]): boolean {
    const { eligible, placement } = this.rule;
    const { level, perDomain } = this;
    return (
      voters.length === this.size &&
      voters.every(
        ({ site, state }) =>
          state !== 'lost' && eligible.has(site) && (level === 0 || sharing(voters, site, level - 1) <= perDomain),
      ) &&
      (placement.leaderRegion === undefined || voters.some(({ site }) => site.node?.region === placement.leaderRegion))
    );
  }

  /**
   * Returns the best set among the present voters and new replicas on nodes that are up, or a smaller set if there are too few. The voters
   * that stay are the same objects as in `present`.
   *
   * Failure domains nest and the costs are convex in the number of voters in each, so the greedy choice is optimal. A present voter wins
   * every tie, so a group moves only to a strictly better set, and cannot oscillate.
   */
  choose(present: readonly Voter[], leader: Site | undefined, space: number | undefined): Voter[] {
    const weight = (site: Site | undefined): number => (site === undefined ? 0 : weightOf(site, space, 'replicas'));
    const chosen: Voter[] = [];
    const cheapestCopy = weights.copy - (this.rule.placement.leaderRegion === undefined ? 0 : weights.noLeaderRegion);
    while (chosen.length < this.size) {
      let best: Voter | undefined;
      let lowest = Infinity;
      const consider = (site: Site, ownCost: number, voter: Voter | undefined): void => {
        const cost = ownCost + this.locationCost(chosen, site);
        if (cost > lowest || (cost === lowest && weight(site) >= weight(best?.site))) return;
        if (chosen.some((other) => other.site === site)) return;
        best = voter ?? { site, state: 'up' };
        lowest = cost;
      };
      for (const voter of present) consider(voter.site, this.keepingCost(voter, leader), voter);
      // What made a replica fail may lie in its node, so another node is preferred for its replacement.
      for (const site of lowest < cheapestCopy ? [] : this.rule.targets)
        consider(site, weights.copy + (present.some((voter) => voter.site === site) ? weights.reluctance : 0), undefined);
      if (best === undefined) break;
      chosen.push(best);
    }
    return chosen;
  }

  private keepingCost({ site, state }: Voter, leader: Site | undefined): number {
    if (state === 'lost') return weights.lost;
    return (this.rule.eligible.has(site) ? 0 : weights.unwanted) + (site === leader ? 0 : weights.reluctance);
  }
}
