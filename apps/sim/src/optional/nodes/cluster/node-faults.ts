import type { NodeAction, SimMember } from '@quorate/simulator';
import { pick } from '../../../workloads/pick.ts';
import type { NodeCluster } from './node-cluster.ts';

/** Ends the processes of a region, as a power failure does. */
export function loseRegion(nodes: NodeCluster, { forMs }: NodeAction, next: () => number): boolean {
  const region = drawRegion(nodes, next);
  const machines = nodes.scene.cluster.members.filter(({ id }) => nodes.regionOf(id) === region);
  return endAll(nodes, machines, forMs, true) && counted(nodes, 'region lost');
}

/** Blocks the traffic between a region and the others, in one direction or in both. */
export function cutOffRegion(nodes: NodeCluster, { id, forMs }: NodeAction, next: () => number): boolean {
  const { world, nemesis } = nodes.scene;
  if (nodes.settings.regions < 2) return false;
  const region = drawRegion(nodes, next);
  const isInside = new Set(
    nodes.scene.cluster.members.flatMap((member) => (nodes.regionOf(member.id) === region ? [member.id] : [])),
  );
  const blocked = pick(['both', 'both', 'in', 'out'], next());
  const name = `region ${id}`;
  world.network.block(
    name,
    (from, to) => isInside.has(from) !== isInside.has(to) && blocked !== (isInside.has(from) ? 'in' : 'out'),
  );
  nemesis.later(forMs, () => world.network.block(name, undefined));
  return counted(nodes, 'region cut off');
}

/** Kills just enough voters of the directory to leave it without a quorum. */
export function stopDirectory(nodes: NodeCluster, { forMs }: NodeAction, next: () => number): boolean {
  const { voters } = nodes.scene.cluster;
  const first = Math.floor(next() * voters.length);
  const chosen = [...voters, ...voters].slice(first, first + Math.ceil(voters.length / 2));
  return endAll(nodes, chosen, forMs, next() < 0.5) && counted(nodes, 'directory without a quorum');
}

/** Makes the state machine of one replica throw from its next command on. */
export function breakReplica(nodes: NodeCluster, _action: NodeAction, next: () => number): boolean {
  const replicas = [...(nodes.directory?.groups.values() ?? [])].flatMap((group) => group.replicas);
  if (replicas.length > 0) nodes.broken.add(pick(replicas, next()).member);
  return replicas.length > 0;
}

function drawRegion(nodes: NodeCluster, next: () => number): string {
  return nodes.regionOf(1 + Math.floor(next() * nodes.settings.regions));
}

function endAll({ scene }: NodeCluster, machines: readonly SimMember[], forMs: number, silently: boolean): boolean {
  return machines.map((machine) => scene.nemesis.supervisor.end(machine, silently, forMs)).includes(true);
}

function counted(nodes: NodeCluster, mark: Parameters<NodeCluster['count']>[0]): true {
  nodes.count(mark);
  return true;
}
