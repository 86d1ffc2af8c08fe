import type { DirectoryView, GroupRecord } from '@quorate/groups/assembly';
import type { Config, MemberId } from '@quorate/interface';
import type { NodeCluster, RunningNode } from './node-cluster.ts';

/** Returns the first thing that a cluster without faults still has to do, or undefined if it has settled. */
export function unsettled(nodes: NodeCluster): string | undefined {
  const { directory, running } = nodes;
  const { present } = nodes.scene.cluster;
  for (const machine of present) {
    const node = running.find((other) => other.machine === machine);
    if (nodes.isLost(machine)) return `node ${machine.id} is lost, and has not been removed`;
    if (node === undefined) return `node ${machine.id} is not running`;
    if (directory?.nodes.get(machine.id)?.incarnation !== node.context.incarnation)
      return `node ${machine.id} has not announced itself`;
    const problem = nodeProblem(nodes, node, directory);
    if (problem !== undefined) return `node ${machine.id} ${problem}`;
  }
  for (const id of directory?.nodes.keys() ?? [])
    if (!present.some((machine) => machine.id === id)) return `the directory still lists the removed node ${id}`;
  for (const group of directory?.groups.values() ?? []) {
    const problem = groupProblem(nodes, group) ?? placementProblem(nodes, group);
    if (problem !== undefined) return `g${group.id} ${problem}: ${describeGroup(nodes, group)}`;
  }
  return undefined;
}

/** True if a configuration has a majority for which `isAvailable` holds, in both halves if it is joint. */
export function hasQuorum({ voters, next }: Config, isAvailable: (member: MemberId) => boolean): boolean {
  return 2 * voters.filter(isAvailable).length > voters.length && (next === undefined || hasQuorum(next, isAvailable));
}

function nodeProblem({ engines }: NodeCluster, { context, machine }: RunningNode, directory: DirectoryView): string | undefined {
  if (context.directory.ordinal !== directory.ordinal)
    return `has the directory of ${context.directory.ordinal}, not ${directory.ordinal}`;
  const placed = [...directory.groups.values()].flatMap(({ replicas }) => replicas.filter(({ node }) => node === context.self));
  const extra = context.storage.replicas().find((stored) => !placed.some(({ member }) => member === stored.member));
  if (extra !== undefined) return `stores member ${extra.member}, which the directory has dropped`;
  const key = engines?.leftover(
    machine,
    placed.map(({ member }) => member),
  );
  return key === undefined ? undefined : `has the engine data ${key} of a replica that the directory has dropped`;
}

function groupProblem(nodes: NodeCluster, { id, replicas, seeding, goal }: GroupRecord): string | undefined {
  if (seeding !== undefined) return 'is still being seeded';
  if (replicas.length === 0) return undefined;
  if (goal !== undefined) return 'is still moving';
  const config = nodes.groups.get(id)?.configs.newest;
  const isSame = config?.members.length === replicas.length && replicas.every(({ member }) => config.voters.includes(member));
  if (!isSame) return 'has other members than the directory says';
  const isRunning = ({ member, node }: GroupRecord['replicas'][number]): boolean =>
    nodes.running.some(({ context }) => context.self === node && context.replicas.of(id)?.member === member);
  // A replica on a removed node stays if no other node can take it.
  const absent = replicas.find(
    (replica) => !isRunning(replica) && nodes.directory?.nodes.has(replica.node) === true && isEligible(nodes, id, replica.node),
  );
  if (absent !== undefined) return `does not run member ${absent.member}`;
  const applied = nodes.running.flatMap(({ context }) => context.replicas.of(id)?.replica?.status().applied ?? []);
  return new Set(applied).size > 1 ? 'has a replica that lags' : undefined;
}

function isEligible(nodes: NodeCluster, group: number, node: MemberId): boolean {
  const { directory } = nodes;
  const record = directory?.nodes.get(node);
  return record?.isDraining === false && directory?.groups.get(group)?.placement.regions?.includes(record.region) !== false;
}

/** Judges a placement independently of the placer. Every node is a zone and a machine of its own, so only regions can be crowded. */
function demandsOf(nodes: NodeCluster, { id, placement, replicas }: GroupRecord) {
  const { survive, leaderRegion } = placement;
  const eligible = [...(nodes.directory?.nodes.keys() ?? [])].filter((node) => isEligible(nodes, id, node));
  const wanted = placement.replicas ?? (survive !== undefined || eligible.length >= 3 || replicas.length > 1 ? 3 : 1);
  const spread = (ids: readonly MemberId[]): number =>
    ids.filter(
      (node, i) => ids.slice(0, i).filter((other) => nodes.regionOf(other) === nodes.regionOf(node)).length < (wanted - 1) / 2,
    ).length;
  const canSurviveRegion = spread(eligible) >= wanted;
  const hasLeaderRegion = leaderRegion === undefined || eligible.some((node) => nodes.regionOf(node) === leaderRegion);
  const isMeetable = eligible.length >= wanted && (survive !== 'region' || canSurviveRegion) && hasLeaderRegion;
  return { eligible, wanted, spread, canSurviveRegion, isMeetable };
}

/** True if the nodes can meet a group's placement. */
export function isFeasible(nodes: NodeCluster, group: GroupRecord): boolean {
  return demandsOf(nodes, group).isMeetable;
}

function placementProblem(nodes: NodeCluster, group: GroupRecord): string | undefined {
  const {
    id,
    placement: { survive, leaderRegion },
    replicas,
  } = group;
  const { eligible, wanted, spread, canSurviveRegion, isMeetable } = demandsOf(nodes, group);
  if (!isMeetable) return undefined;
  const holders = [...new Set(replicas.map(({ node }) => node))];
  if (replicas.length !== wanted || holders.length !== wanted) return `does not have ${wanted} voters on as many nodes`;
  if (!holders.every((node) => eligible.includes(node))) return 'has a voter on a node that may not hold it';
  if ((survive ?? 'region') === 'region' && canSurviveRegion && spread(holders) < wanted)
    return 'would not survive the loss of a region';
  const leader = nodes.running.find(({ context }) => context.replicas.of(id)?.isLeader === true);
  if (leader === undefined) return 'has no leader';
  return leaderRegion === undefined || nodes.regionOf(leader.machine.id) === leaderRegion
    ? undefined
    : 'is led outside its region';
}

/** Describes a group's record, its configuration and its replicas, for a violation. */
export function describeGroup(nodes: NodeCluster, { id, name, placement, replicas, goal }: GroupRecord): string {
  const config = nodes.groups.get(id)?.configs.newest;
  const described = replicas.map(({ member, node }) => {
    const all = nodes.running.find(({ context }) => context.self === node)?.context.replicas.all() ?? [];
    const hosted = [...all].find((other) => other.member === member);
    const { role, applied, core } = hosted?.replica?.status() ?? {};
    const state =
      hosted === undefined
        ? 'absent'
        : `${hosted.state} ${role?.role} applied ${applied}${core?.quiescent === true ? ' quiescent' : ''}`;
    return `member ${member} on node ${node} (${nodes.regionOf(node)}) ${state}`;
  });
  const members = `configuration ${config?.id} has voters [${config?.voters.join(' ')}] and learners [${config?.learners.join(' ')}]`;
  return [`${name} ${JSON.stringify(placement)}`, ...(goal ? [`goal [${goal.join(' ')}]`] : []), members, ...described].join(
    '; ',
  );
}
