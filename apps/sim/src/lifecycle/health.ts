import type { Config } from '@quorate/interface';
import type { Cluster, Machine } from './cluster.ts';
import { urlOf } from './programs.ts';
import { isTroubled } from './volume.ts';

export function hasOwnVolumes({ mounted, own }: Machine): boolean {
  return mounted.data === own?.data && mounted.engine === own.engine;
}

export function hasTrouble({ mounted }: Machine): boolean {
  return isTroubled(mounted.data) || isTroubled(mounted.engine);
}

/** True if the faults have left every quorum intact, even without the machines in `without`. A flipped bit counts as fatal. */
export function hasHealthyQuorum({ machines, copies, setup }: Cluster, without: readonly Machine[] = []): boolean {
  const healthy = machines.filter(
    (one) => one.state === 'used' && hasOwnVolumes(one) && !hasTrouble(one) && one.isDamaged !== true && !without.includes(one),
  );
  const lacking = (ids: readonly number[]): number => ids.filter((id) => healthy.every((one) => one.ownId !== id)).length;
  const holds = ({ voters, learners, next }: Config): boolean =>
    2 * lacking(voters) < voters.length &&
    (next === undefined || holds(next)) &&
    // Any two nodes may hold the majority of a group.
    (!setup.onNodes || lacking([...voters, ...learners]) + copies.departures <= (voters.length + learners.length >= 3 ? 1 : 0));
  // An old majority is needed until a survivor knows that the change has been committed.
  const known = copies.history.findIndex(({ witnesses }) => healthy.some((one) => witnesses.has(one)));
  const needed = copies.history.slice(0, known < 0 ? undefined : known + 1);
  return needed.every(({ config }) => holds(config)) && holds(copies.proposed);
}

/** Notes when the groups of nodes have made up for the nodes that have left, until the run ends. */
export async function watchGroups(cluster: Cluster): Promise<void> {
  const { scene, copies } = cluster;
  for (;;) {
    await scene.sleep(scene.timeouts(4));
    const { departures } = copies;
    const asked = departures === 0 ? undefined : scene.pick(cluster.running);
    if (asked !== undefined && (await scene.attempt(asked.program.groupProblem())) === undefined) copies.departures -= departures;
  }
}

/** True if the machine must come back without an operator, provided that there is a quorum. */
export function healsItself(cluster: Cluster, machine: Machine): boolean {
  const { repairsWiped, limitsRepairs } = cluster.scene.settings;
  if (machine.state !== 'used' || hasTrouble(machine) || cluster.copies.hasForeignId(machine)) return false;
  // After a swap, another member may have been the first to write to this machine's empty volume.
  if (hasOwnVolumes(machine) && machine.ownId === undefined && (machine.identity ?? machine).name !== machine.name) return false;
  if (hasOwnVolumes(machine) && machine.isDamaged !== true) return !hasRemovedId(cluster, machine);
  if (limitsRepairs && cluster.copies.idsOf(machine) > 1) return false;
  const { data, engine } = machine.mounted;
  // The engine of another id may be somebody's only copy, so the member leaves it to the operator.
  const isForeignEngine = cluster.scene.plan.engines !== undefined && (engine.lastId ?? data.lastId) !== data.lastId;
  if (data.lastId !== undefined && isForeignEngine) return false;
  // A volume whose id was removed before any peer met it is not empty, and only an operator lets a removed member back in.
  const isRemoved = data.newId !== undefined && cluster.copies.config.members.every(({ id }) => id !== data.newId);
  if (data.lastId === undefined && isRemoved) return false;
  const isOwnOrEmpty =
    data.lastId === undefined ? !cluster.mayFoundAgain && knowsMember(cluster, machine) : data.lastId === machine.ownId;
  return hasOwnVolumes(machine) || (repairsWiped && isOwnOrEmpty);
}

/** A standby may have replaced a machine while its volumes were missing. Only an operator lets a removed member back in. */
function hasRemovedId({ copies }: Cluster, { ownId, identity }: Machine): boolean {
  return ownId !== undefined && identity?.member === ownId && copies.config.members.every(({ id }) => id !== ownId);
}

/** A machine without data can ask only the members in its options, which may all have gone for good, or have been removed. */
function knowsMember(cluster: Cluster, machine: Machine): boolean {
  const { members = {}, join = [] } = machine.options as { members?: object; join?: readonly string[] };
  const others = cluster.used.filter((other) => other !== machine && cluster.isListed(other));
  return others.some((other) => other.name in members || join.includes(urlOf(other.name)));
}
