import { Chooser } from './chooser.ts';
import { addLoad, countOf, isUneven, levels, weightOf } from './load.ts';
import type { Scope } from './load.ts';
import { obtain, Topology } from './topology.ts';
import type { Rule, Site, Voter } from './topology.ts';
import type { PlacerGroup, PlacerReplica, PlacerStep, PlacerView } from './view.ts';

/**
 * What may be in progress towards one node. A copy counts once, and once more for each MiB, up to half of the limit: so a node receives
 * two large groups at a time, or many small ones.
 */
const placerLimits = { copies: 128, transfers: 128 } as const;

/** Placing a group looks at every node, so a burst of new groups is spread over several runs. */
const placementsPerRun = 2048;

/** A group that has a quorum, and no change in progress or planned. */
interface Subject {
  readonly group: PlacerGroup;
  readonly rule: Rule;
  readonly voters: readonly Voter[];
  readonly leader: Site | undefined;
  /** The running voter that has lent the leader to another node. */
  readonly lender?: Site | undefined;
}

/** The emptiest node of a region, and its count when balancing began. It rules out most moves without a look at every node. */
interface RegionLow {
  readonly site: Site;
  readonly replicas: number;
}

/**
 * Returns the next steps, the most urgent first and at most one for each group. They can all be taken at once. The same view always gives
 * the same steps, and there are none once every group is placed as well as the nodes allow.
 */
export function planSteps(view: PlacerView): PlacerStep[] {
  return new Plan(view).steps;
}

class Plan {
  readonly steps: PlacerStep[] = [];
  private readonly topology: Topology;
  /** By rule, and by space or undefined for the totals. */
  private readonly emptiest = new Map<Rule, Map<number | undefined, readonly RegionLow[]>>();
  private readonly lacksRoom = new Map<Rule, boolean>();
  private isRepairWaiting = false;

  constructor({ nodes, groups, votersNeeded }: PlacerView) {
    this.topology = new Topology(nodes, votersNeeded);
    const subjects = groups.flatMap((group) => this.takeStock(group) ?? []);
    const byUrgency: Subject[][] = [[], [], [], [], []];
    for (const subject of subjects) byUrgency[this.urgency(subject)]?.push(subject);
    const sound = byUrgency.flat().filter((subject) => !this.repair(subject));
    const limit = this.steps.length + placementsPerRun;
    for (const group of groups) if (group.replicas.length === 0 && this.steps.length < limit) this.place(group);
    const movable = sound.filter((subject) => !this.returnLeader(subject) && subject.group.machine !== undefined);
    const staying = this.isRepairWaiting ? movable : balance(movable, (subject, scope) => this.balanceReplicas(subject, scope));
    balance(staying, (subject, scope) => this.balanceLeader(subject, scope));
  }

  /** Adds a group to its nodes' counters, and returns it if it can be changed. */
  private takeStock(group: PlacerGroup): Subject | undefined {
    const { topology } = this;
    const rule = topology.ruleOf(group);
    const voters = topology.votersOf(group, rule);
    const hasQuorum = voters.length > 0 && topology.spareVoters(voters) >= 0;
    const leaderNode = group.transferTo ?? group.leader;
    const leader = voters.find(({ site, state }) => site.id === leaderNode && state === 'up')?.site;
    const lender = voters.find(({ site, state }) => site.id === group.lender && state === 'up')?.site;
    // A lent leader counts for its lender. Otherwise balancing would make up for it, with moves that may go far away.
    const owner = leader && (lender ?? leader);
    for (const { node, change } of group.machine === undefined ? [] : group.replicas) {
      const site = topology.site(node);
      if (change !== 'leaving') addLoad(site, group.space, 'replicas', 1);
      if (change !== 'leaving' && site === owner) addLoad(site, group.space, 'leaders', 1);
      // A group without a quorum copies nothing, and must not hold up the others.
      if (change === 'joining' && hasQuorum) site.copies += copyWeight(group);
    }
    if (group.transferTo !== undefined) topology.site(group.transferTo).transfers++;
    if (!hasQuorum) return undefined;
    if (group.replicas.every(({ change }) => change === undefined))
      return group.transferTo === undefined && group.isBackingOff !== true ? { group, rule, voters, leader, lender } : undefined;
    const goal = group.replicas.filter(({ change }) => change !== 'leaving');
    const lost = goal.filter((replica) => topology.voterOf(replica, rule).state === 'lost');
    // A failed replica may run again after a restart. It has no link to its replacement on the same node, which then cannot hear a quorum
    // if another voter is lost.
    const isReplacedHere = ({ node }: PlacerReplica): boolean => goal.some((one) => one.node === node);
    const hasRecovered = group.replicas.some(
      (one) => one.change === 'leaving' && isReplacedHere(one) && topology.voterOf(one, rule).state === 'up',
    );
    if (
      lost.some(({ change }) => change === 'joining' || hasRecovered) ||
      goal.length - lost.length < topology.votersNeeded(goal.length)
    )
      this.steps.push({ type: 'cancel', group: group.id });
    return undefined;
  }

  /** The directory comes first; then groups that lack voters, those without a spare one first; then those on draining nodes. */
  private urgency({ rule, voters }: Subject): number {
    if (rule.machine === undefined) return 0;
    if (voters.some(({ state }) => state === 'lost') || voters.length < this.topology.wantedVoters(rule, voters))
      return this.topology.spareVoters(voters) === 0 ? 1 : 2;
    return voters.every(({ site }) => rule.eligible.has(site)) ? 4 : 3;
  }

  /** Moves a group to better voters. Returns false if there are none. */
  private repair(subject: Subject): boolean {
    const goal = this.betterVoters(subject);
    if (goal === undefined) return false;
    if (!this.move(subject, goal)) this.isRepairWaiting = true;
    return true;
  }

  private betterVoters({ group, rule, voters, leader }: Subject): Voter[] | undefined {
    const { topology } = this;
    const wanted = topology.wantedVoters(rule, voters);
    // A group grows only to an odd size, because one more voter than that makes it less available.
    const sizes = wanted < voters.length ? [wanted] : [5, 3].filter((size) => size <= wanted && size > voters.length);
    for (const size of [...sizes, voters.length]) {
      const chooser = new Chooser(topology, rule, size);
      if (chooser.isFlawless(voters)) return undefined;
      const goal = chooser.choose(voters, leader, group.space);
      if (goal.length < size || (size === voters.length && goal.every((voter) => voters.includes(voter)))) continue;
      if (size > voters.length && goal.some(({ state }) => state === 'lost')) continue;
      if (size < voters.length && goal.some(({ site, state }) => state !== 'up' || !rule.eligible.has(site))) continue;
      if (topology.spareVoters(goal) < 0) continue;
      if (topology.survived(goal) >= Math.min(topology.survived(voters), rule.level(size))) return goal;
    }
    return undefined;
  }

  private place(group: PlacerGroup): void {
    const { topology } = this;
    const rule = topology.ruleOf(group);
    // A new group waits for room rather than start with less than its placement asks for.
    if (obtain(this.lacksRoom, rule, () => topology.fullObstacles(rule, []).length > 0)) return;
    const size = topology.wantedVoters(rule, []);
    // Unlike a move, a new group does not wait for its replicas, so it can include nodes that are not up if there are no others.
    const absent = [...rule.eligible]
      .filter((site) => !site.isUp && !rule.full.includes(site))
      .map((site): Voter => ({ site, state: 'lost' }));
    const voters = new Chooser(topology, rule, size).choose(absent, undefined, group.space);
    const leader = bestLeader({ group, rule, voters });
    if (leader === undefined || voters.length < size || topology.spareVoters(voters) < 0) return;
    addLoad(leader, group.space, 'leaders', 1);
    for (const { site } of voters) addLoad(site, group.space, 'replicas', 1);
    const others = voters.filter(({ site }) => site !== leader).map(({ site }) => site.id);
    this.steps.push({ type: 'place', group: group.id, nodes: [leader.id, ...others], leader: leader.id });
  }

  /** Moves the leader away from a cut link, off a draining or slow node, to its region, or back to its lender. Returns false if it is where it should be. */
  private returnLeader(subject: Subject): boolean {
    const { leader, lender } = subject;
    let best = bestLeader(subject);
    if (leader === undefined || best === undefined) return false;
    if (
      lender !== undefined &&
      lender !== leader &&
      lender.node?.isSlow !== true &&
      leaderRank(subject, lender) <= leaderRank(subject, best)
    )
      best = lender;
    else if (leaderRank(subject, best) >= leaderRank(subject, leader)) return false;
    this.transfer(subject, leader, best);
    return true;
  }

  /** Moves one replica to an emptier node that is located as well. */
  private balanceReplicas(subject: Subject, scope: Scope): boolean {
    const { group, rule, voters, leader } = subject;
    if (group.isPinned === true || leader === undefined) return false;
    if (voters.some(({ site, state }) => state !== 'up' || !rule.eligible.has(site))) return false;
    const chooser = new Chooser(this.topology, rule, voters.length);
    const { space } = group;
    const counted = scope === 'space' ? space : undefined;
    const bySpace = obtain(this.emptiest, rule, () => new Map<number | undefined, readonly RegionLow[]>());
    const lows = obtain(bySpace, counted, () => regionLows(rule, counted));
    let goal: Voter[] | undefined;
    let widestGap = 0;
    for (const from of voters) {
      const held = countOf(from.site, counted, 'replicas');
      if (!lows.some(({ replicas }) => isUneven(held, replicas))) continue;
      const others = voters.filter((voter) => voter !== from);
      const cost = chooser.locationCost(others, from.site);
      if (!lows.some((low) => isUneven(held, low.replicas) && chooser.regionCost(others, low.site) <= cost)) continue;
      for (const site of rule.targets) {
        const gap = weightOf(from.site, space, 'replicas') - weightOf(site, space, 'replicas');
        if (gap <= widestGap || !levels(from.site, site, space, 'replicas', scope) || !hasRoom(site, group)) continue;
        if (chooser.locationCost(others, site) > cost || others.some((voter) => voter.site === site)) continue;
        goal = [...others, { site, state: 'up' }];
        widestGap = gap;
      }
    }
    return goal !== undefined && this.move(subject, goal);
  }

  private balanceLeader(subject: Subject, scope: Scope): boolean {
    const { group, leader, lender } = subject;
    if (lender !== undefined || group.isIdle === true) return false;
    const best = bestLeader(subject);
    if (leader === undefined || best === undefined || !levels(leader, best, group.space, 'leaders', scope)) return false;
    this.transfer(subject, leader, best);
    return true;
  }

  /** Returns false if a node has no room for its copy yet. */
  private move({ group, voters, leader }: Subject, goal: readonly Voter[]): boolean {
    const added = goal.filter((voter) => !voters.includes(voter)).map(({ site }) => site);
    // Every node has a copy of the directory already.
    if (group.machine !== undefined) {
      if (!added.every((site) => hasRoom(site, group))) return false;
      for (const site of added) site.copies += copyWeight(group);
      for (const { site } of voters) addLoad(site, group.space, 'replicas', -1);
      for (const { site } of goal) addLoad(site, group.space, 'replicas', 1);
      if (leader !== undefined && !goal.some(({ site }) => site === leader)) addLoad(leader, group.space, 'leaders', -1);
    }
    this.steps.push({ type: 'move', group: group.id, nodes: goal.map(({ site }) => site.id), added: added.map(({ id }) => id) });
    return true;
  }

  private transfer({ group, lender }: Subject, from: Site, to: Site): void {
    if (to.transfers >= placerLimits.transfers) return;
    to.transfers++;
    if (group.machine !== undefined && lender === undefined) {
      addLoad(from, group.space, 'leaders', -1);
      addLoad(to, group.space, 'leaders', 1);
    }
    this.steps.push({ type: 'transfer', group: group.id, to: to.id });
  }
}

/** Tries a step for each partition within its space, and then for each remaining group. Returns the groups that took none. */
function balance(subjects: readonly Subject[], step: (subject: Subject, scope: Scope) => boolean): Subject[] {
  return subjects
    .filter((subject) => subject.group.space === undefined || !step(subject, 'space'))
    .filter((subject) => !step(subject, 'total'));
}

function regionLows({ targets }: Rule, space: number | undefined): RegionLow[] {
  const lows = new Map<number, RegionLow>();
  for (const site of targets) {
    const replicas = countOf(site, space, 'replicas');
    if (replicas < (lows.get(site.domains[2])?.replicas ?? Infinity)) lows.set(site.domains[2], { site, replicas });
  }
  return [...lows.values()];
}

function copyWeight({ bytes = 0 }: PlacerGroup): number {
  return Math.min(placerLimits.copies / 2, 1 + Math.floor(bytes / 2 ** 20));
}

function hasRoom(site: Site, group: PlacerGroup): boolean {
  return site.copies + copyWeight(group) <= placerLimits.copies;
}

/** A lower rank is a better place for the leader. */
function leaderRank({ group, rule, voters }: Omit<Subject, 'leader'>, site: Site): number {
  const { eligible, placement, machine } = rule;
  let cuts = 0;
  // Every node has a copy of the directory.
  for (const node of site.node?.cutFrom ?? []) if (machine === undefined || voters.some((one) => one.site.id === node)) cuts++;
  const isLeader = site.id === group.leader;
  const isSlow = site.node?.isSlow === true && !(group.isIdle === true && isLeader);
  const isPassedOver = !isLeader && group.successors?.includes(site.id) === false;
  return (
    8 * cuts +
    (eligible.has(site) ? 0 : 4) +
    (isSlow || isPassedOver ? 2 : 0) +
    (site.node?.region === placement.leaderRegion ? 0 : 1)
  );
}

function bestLeader(subject: Omit<Subject, 'leader'>): Site | undefined {
  const { group, voters } = subject;
  const weight = (site: Site): number => weightOf(site, group.space, 'leaders');
  let best: Site | undefined;
  for (const { site, state } of voters)
    if (
      state === 'up' &&
      (best === undefined || (leaderRank(subject, site) - leaderRank(subject, best) || weight(site) - weight(best)) < 0)
    )
      best = site;
  return best;
}
