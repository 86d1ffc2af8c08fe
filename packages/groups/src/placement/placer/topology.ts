import { majority } from '@quorate/runtime/internal';
import type { NodeId } from '../../identifiers.ts';
import type { Placement } from '../placement.ts';
import { canHold, capacity, domainKey, failureDomains, isInRegions, runs } from '../requirements.ts';
import type { VotersNeeded } from '../requirements.ts';
import type { Load } from './load.ts';
import type { PlacerGroup, PlacerNode, PlacerReplica } from './view.ts';

/** A node with the counters of one run of the placer. The counters include the changes in progress and the steps planned so far. */
export interface Site extends Load {
  readonly id: NodeId;
  /** Undefined if the node has been removed. */
  readonly node: PlacerNode | undefined;
  readonly isUp: boolean;
  /** Numbers that identify the node's machine, zone and region. */
  readonly domains: readonly [number, number, number];
  copies: number;
  transfers: number;
}

/** How much a group survives: 0 for nothing, and 1, 2 or 3 for the loss of any one machine, zone or region. */
export type Level = number;

/** What follows from a machine and a placement. Groups that agree in both share one. */
export interface Rule {
  readonly machine: string | undefined;
  readonly placement: Placement;
  /** The nodes that may hold such a group, up or not. */
  readonly eligible: ReadonlySet<Site>;
  /** The eligible nodes that take no new replicas. They count for the default size and level, so that those do not fall. */
  readonly full: readonly Site[];
  /** The eligible nodes that are up and not full. */
  readonly targets: readonly Site[];
  /** Returns what a group with this many voters must survive. */
  level(voters: number): Level;
}

/** A replica on its node. One that is `lost` is to be replaced, whereas one that is `down` is waited for. */
export interface Voter {
  readonly site: Site;
  readonly state: 'up' | 'down' | 'lost';
}

/** Placements are immutable and outlive a run, and serialising them anew would take much of its time. */
const placementKeys = new WeakMap<Placement, string>();

/** The nodes of a view, indexed so that judging a group takes no time in proportion to their number. */
export class Topology {
  readonly votersNeeded: VotersNeeded;
  private readonly sites = new Map<NodeId, Site>();
  private readonly rules = new Map<string | undefined, Map<string, Rule>>();

  constructor(nodes: readonly PlacerNode[], votersNeeded: VotersNeeded = majority) {
    this.votersNeeded = memoized(votersNeeded);
    const keys: string[] = [];
    const numberOf = (key: string): number => (keys.includes(key) ? keys.indexOf(key) : keys.push(key) - 1);
    for (const node of nodes) {
      const [machine = 0, zone = 0, region = 0] = failureDomains.map((kind) => numberOf(domainKey(node, kind)));
      this.add(node.id, node, [machine, zone, region]);
    }
  }

  site(id: NodeId): Site {
    const unique = -1 - this.sites.size;
    return this.sites.get(id) ?? this.add(id, undefined, [unique, unique, unique]);
  }

  ruleOf({ machine, placement }: Pick<PlacerGroup, 'machine' | 'placement'>): Rule {
    const key = obtain(placementKeys, placement, () => JSON.stringify(placement));
    const rules = obtain(this.rules, machine, () => new Map<string, Rule>());
    return obtain(rules, key, () => this.createRule(machine, placement));
  }

  voterOf(replica: PlacerReplica, rule: Rule): Voter {
    const site = this.site(replica.node);
    const { node } = site;
    if (node === undefined || node.liveness === 'dead' || replica.isFailed === true || !runs(node, rule.machine))
      return { site, state: 'lost' };
    // There is no point in waiting for a node that is being emptied.
    return { site, state: site.isUp ? 'up' : node.isDraining ? 'lost' : 'down' };
  }

  /** Returns the group's voters before the move in progress. */
  votersOf({ replicas }: PlacerGroup, rule: Rule): Voter[] {
    return replicas.filter(({ change }) => change !== 'joining').map((replica) => this.voterOf(replica, rule));
  }

  /** Returns how many voters a group should have. */
  wantedVoters(rule: Rule, voters: readonly Voter[]): number {
    const { placement, eligible } = rule;
    if (placement.replicas !== undefined) return placement.replicas;
    const mayHaveFive = rule.machine === undefined && eligible.size >= 5 && this.votersNeeded(5) <= 5;
    if (mayHaveFive && rule.level(5) >= rule.level(3)) return 5;
    if (eligible.size >= 3) return 3;
    // Voters on nodes that are draining or have been removed count too, so that a group does not shrink while a node is being replaced.
    // The directory does shrink, or the last nodes could never be drained.
    const leaving = voters.filter(
      ({ site }) => !eligible.has(site) && (site.node === undefined || isInRegions(site.node, placement)),
    );
    const places = eligible.size + (rule.machine === undefined ? 0 : leaving.length);
    return places >= 3 || this.votersNeeded(1) > 1 ? 3 : 1;
  }

  /**
   * Returns the full nodes if the group could meet more of its placement with them than without, and otherwise none. A group without
   * voters is new, and may also be placed on nodes that are not up.
   */
  fullObstacles(rule: Rule, voters: readonly Voter[]): readonly Site[] {
    const isUsable = (site: Site): boolean => site.isUp || voters.length === 0;
    const closed = rule.full.filter((site) => isUsable(site) && !voters.some((one) => one.site === site && one.state === 'up'));
    if (closed.length === 0) return closed;
    const size = this.wantedVoters(rule, voters);
    const kinds = failureDomains.slice(0, rule.level(size));
    const merit = (sites: readonly Site[]): number => {
      const nodes = sites.flatMap(({ node }) => node ?? []);
      const places = [nodes.length, ...kinds.map((kind) => capacity(nodes, kind, size - this.votersNeeded(size)))];
      const hasLeaderRegion = nodes.some(({ region }) => region === rule.placement.leaderRegion);
      return places.reduce((sum, count) => sum + Math.min(size, count), Number(hasLeaderRegion));
    };
    const all = [...rule.eligible].filter(isUsable);
    return merit(all.filter((site) => !closed.includes(site))) < merit(all) ? closed : [];
  }

  /** Returns how many more voters can fail before the group loses its quorum. It is negative if it has none. */
  spareVoters(voters: readonly Voter[]): number {
    return voters.reduce((up, { state }) => (state === 'up' ? up + 1 : up), 0) - this.votersNeeded(voters.length);
  }

  /** Returns what the voters that are up survive. */
  survived(voters: readonly Voter[]): Level {
    const spare = this.spareVoters(voters);
    if (spare <= 0) return 0;
    const up = voters.filter(({ state }) => state === 'up');
    let level = 0;
    while (level < 3 && up.every(({ site }) => sharing(up, site, level) <= spare)) level++;
    return level;
  }

  private add(id: NodeId, node: PlacerNode | undefined, domains: Site['domains']): Site {
    const counters = { replicas: 0, leaders: 0, spaces: new Map(), copies: 0, transfers: 0 };
    const site = { id, node, isUp: node?.liveness === 'up', domains, ...counters };
    this.sites.set(id, site);
    return site;
  }

  private createRule(machine: string | undefined, placement: Placement): Rule {
    const eligible = [...this.sites.values()].filter(({ node }) => node !== undefined && canHold(node, placement, machine));
    const level = memoized((voters) => {
      if (placement.survive !== undefined) return failureDomains.indexOf(placement.survive) + 1;
      // Dead nodes count, so that a group which has lost a region is reported as at risk.
      const nodes = eligible.flatMap(({ node }) => node ?? []);
      return failureDomains.findLastIndex((kind) => capacity(nodes, kind, voters - this.votersNeeded(voters)) >= voters) + 1;
    });
    const full = machine === undefined ? [] : eligible.filter(({ node }) => node?.isFull === true);
    const targets = eligible.filter((site) => site.isUp && !full.includes(site));
    return { machine, placement, eligible: new Set(eligible), full, targets, level };
  }
}

/** Counts the voters in the same machine (`kind` 0), zone (1) or region (2) as a node. */
export function sharing(voters: readonly Voter[], site: Site, kind: number): number {
  const domain = site.domains[kind];
  let count = 0;
  for (const voter of voters) if (voter.site.domains[kind] === domain) count++;
  return count;
}

/** Returns the value of a key, after creating it if there is none. */
export function obtain<K, V>(map: { get(key: K): V | undefined; set(key: K, value: V): unknown }, key: K, create: () => V): V {
  let value = map.get(key);
  if (value === undefined) map.set(key, (value = create()));
  return value;
}

function memoized(compute: (voters: number) => number): (voters: number) => number {
  const known: number[] = [];
  return (voters) => (known[voters] ??= compute(voters));
}
