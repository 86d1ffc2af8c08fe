import { placerNodes } from '../controller/observations.ts';
import type { Observations } from '../controller/observations.ts';
import { catchUp } from '../directory/propose.ts';
import type { NodeId } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { Locality, Placement } from '../placement/placement.ts';
import { healthJudge } from '../placement/placer/health.ts';
import type { GroupHealth, HealthReport } from '../placement/placer/health.ts';
import { isListed, isUp, survey } from './lookups.ts';

/** A node of the cluster. Its locality is absent, and it has no `machines`, until it has started for the first time. */
export interface NodeInfo extends Partial<Locality> {
  readonly name: string;
  readonly peerUrls: readonly string[];
  /** The keys of its option `machines`. */
  readonly machines: readonly string[];
  /** True if the node that was asked is connected to it, directly or through one other node. */
  readonly isUp: boolean;
  /** The names of the running nodes that it has no connection to. Absent if there are none. */
  readonly cutFrom?: readonly string[];
  /** Present while its disk completes no writes. It then refuses calls, and the other nodes treat it as down. */
  readonly isDiskStalled?: true;
  readonly isDraining: boolean;
  /** True while its records exceed its option `quotaBytes`, or its replicas its memory limit. */
  readonly isFull: boolean;
  /** Its role in the directory group. */
  readonly directoryRole: 'leader' | 'voter' | 'learner';
  /** The number of its replicas, and of the groups that it leads. */
  readonly replicas: number;
  readonly leaders: number;
}

/** A replica of a group. */
export interface ReplicaInfo {
  /** The name of its node, which is absent if the node has been removed. */
  readonly node?: string;
  /** `down` if its node is, and `failed` if it has stopped with an error on a running node. */
  readonly state: 'up' | 'down' | 'failed';
  /** What the move in progress does to it. Absent if it stays. */
  readonly change?: 'joining' | 'leaving';
}

/** A group of the cluster. */
export interface GroupInfo {
  readonly name: string;
  /** The key of its state machine in the option `machines`. */
  readonly machine: string;
  /** The name of the space that the group is a partition of, if it is one. */
  readonly space?: string;
  readonly placement: Placement;
  readonly replicas: readonly ReplicaInfo[];
  /** The node that leads it. Absent during an election, or if that node did not answer. */
  readonly leader?: string;
  readonly health: GroupHealth;
  /** Why the health is not `ok`. */
  readonly reason?: string;
  /** True from a call of `move` until the next `setPlacement`. The group is then healed and drained, but not rebalanced. */
  readonly isPinned: boolean;
}

/** The nodes and the groups, each sorted by name. */
export interface Listing {
  nodes(): NodeInfo[];
  groups(): GroupInfo[];
}

/** Gathers the state of the cluster. Without a directory quorum it uses this node's copy of the directory, so it never fails. */
export function list(context: ControlContext, deadlineMs: number, done: (listing: Listing) => void): void {
  const { directoryReplica, host, electionTimeoutMs } = context;
  const now = host.monotonicMs();
  const gather = (): void =>
    survey(context, deadlineMs, (seen) => done({ nodes: () => nodesOf(context, seen), groups: () => groupsOf(context, seen) }));
  if (directoryReplica.status().leader === undefined) gather();
  else catchUp(directoryReplica, now + Math.min(electionTimeoutMs, (deadlineMs - now) / 2), gather);
}

function nodesOf(context: ControlContext, seen: Observations): NodeInfo[] {
  const { directory, directoryReplica } = context;
  const { config, leader } = directoryReplica.status();
  const [replicas, leaders] = [new Map<NodeId | undefined, number>(), new Map<NodeId | undefined, number>()];
  for (const group of directory.groups.values()) {
    const leaderNode = seen.groupOf(group).leader;
    leaders.set(leaderNode, (leaders.get(leaderNode) ?? 0) + 1);
    for (const { node } of group.replicas) replicas.set(node, (replicas.get(node) ?? 0) + 1);
  }
  const cuts = seen.cutLinks();
  const stalled = stalledNodes(context);
  const infos = config.members.map(({ id, name, peerUrls }): NodeInfo => {
    const ends = new Set(cuts.filter((cut) => cut.includes(id)).flat());
    const cutFrom = config.members.flatMap((other) => (other.id !== id && ends.has(other.id) ? other.name : []));
    const record = directory.nodes.get(id);
    const role = config.voters.includes(id) ? 'voter' : 'learner';
    return {
      name,
      ...(record && { region: record.region, zone: record.zone, machine: record.machine }),
      peerUrls: [...peerUrls],
      machines: [...(record?.machines ?? [])],
      isUp: isUp(context, id) || seen.isReached(id),
      ...(cutFrom.length > 0 && { cutFrom: cutFrom.toSorted() }),
      ...(stalled.includes(id) && { isDiskStalled: true }),
      isDraining: record?.isDraining ?? false,
      isFull: record?.isFull ?? false,
      directoryRole: id === leader ? 'leader' : role,
      replicas: replicas.get(id) ?? 0,
      leaders: leaders.get(id) ?? 0,
    };
  });
  return infos.toSorted(byName);
}

const allWrong: HealthReport = { health: 'no-quorum', reason: 'no replica takes calls until imposeState has chosen a state.' };

function groupsOf(context: ControlContext, seen: Observations): GroupInfo[] {
  const { directory, options } = context;
  const nodes = placerNodes(directory.nodes, (node) => (isUp(context, node) || seen.isReached(node) ? 'up' : 'down'));
  const known = new Map<NodeId | undefined, (typeof nodes)[number]>(nodes.map((node) => [node.id, node]));
  const judge = healthJudge(nodes, options.core.votersNeeded, options.terms);
  const cuts = seen.cutLinks();
  const stalled = stalledNodes(context);
  const records = [...directory.groups.values()].filter(
    (record) => isListed(record) && !directory.hiddenSpaces.has(record.partition?.space ?? 0),
  );
  return records.toSorted(byName).map((record): GroupInfo => {
    const { name, machine, placement } = record;
    const space = record.partition && directory.spaces.get(record.partition.space)?.name;
    const group = seen.groupOf(record);
    const leader = known.get(group.leader)?.name;
    const replicas = group.replicas.map(({ node: id, change, isFailed }): ReplicaInfo => {
      const node = known.get(id);
      const state = node?.liveness === 'up' ? 'up' : 'down';
      return { ...(node && { node: node.name }), state: isFailed === true ? 'failed' : state, ...(change && { change }) };
    });
    const risks = record.replicas.flatMap(({ node, member }) => {
      const [cause, where] = [seen.stuckBy(node, member), known.get(node)?.name];
      if (stalled.includes(node)) return `the disk of ${where} has stalled`;
      if (cause === undefined) return [];
      if (cause === 'state') return `its state on ${where} is wrong`;
      return cause === 'disk' ? `the disk of ${where} is nearly full` : `its snapshots fail on ${where}`;
    });
    for (const ends of cuts)
      if (ends.every((end) => record.replicas.some(({ node }) => node === end)))
        risks.push(
          `${ends
            .map((end) => known.get(end)?.name ?? '')
            .toSorted()
            .join(' and ')} cannot reach each other`,
        );
    const isAllWrong = risks.length > 0 && record.replicas.every(({ node, member }) => seen.stuckBy(node, member) === 'state');
    return {
      name,
      machine,
      ...(space !== undefined && { space }),
      placement: { ...placement, ...(placement.regions && { regions: [...placement.regions] }) },
      replicas,
      ...(leader !== undefined && { leader }),
      ...withRisks(isAllWrong ? allWrong : judge(group), risks),
      isPinned: record.isPinned === true,
    };
  });
}

/** A node whose disk has stalled gives that as the reason when it refuses a connection. */
function stalledNodes({ directoryReplica, self }: ControlContext): NodeId[] {
  const { troubles, isDiskStalled } = directoryReplica.status();
  return isDiskStalled === true ? [self] : troubles.flatMap(({ peer, code }) => (code === 'E_DISK_STALLED' ? peer : []));
}

function withRisks(report: HealthReport, risks: readonly string[]): HealthReport {
  if (risks.length === 0) return report;
  const reason = `${risks.join(', ')}.`;
  return report.health === 'ok' ? { health: 'at-risk', reason } : { ...report, reason: `${report.reason} Also, ${reason}` };
}

function byName(a: { readonly name: string }, b: { readonly name: string }): number {
  return Number(a.name > b.name) - Number(a.name < b.name);
}
