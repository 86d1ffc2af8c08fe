// The commands with which an operator manages groups.
import type { Step } from '../step.ts';
import { addressText, defaultSettings, groupProblem, isSameAddress, redisLimits } from './group.ts';
import type { Address, Group, GroupSettings } from './group.ts';
import { nextRevision, noSuchGroup, storeGroup, type Refusal } from './store-group.ts';

const maxRemovedGroups = 1024;
const stateIsFull = 'ERR The replicated state is full. Delete keys, services or groups first';

/** Adds a group, for `SENTINEL MONITOR` or as a seed from `sentinel.conf`. */
export function monitorGroup(
  step: Step,
  command: {
    readonly name: string;
    readonly primary: Address;
    readonly settings: Partial<GroupSettings> & { readonly quorum: number };
    readonly replicas?: readonly Address[];
    /** True for a seed, which is refused if a group of that name was removed. */
    readonly seed?: boolean;
  },
): Refusal {
  const { name, primary } = command;
  const groups = step.state.redis;
  if (groups.get(name)) return 'ERR Duplicate master name';
  if (command.seed && step.state.removedGroups.get(name)) return 'ERR The group was removed. SENTINEL MONITOR adds it again';
  if (groups.size >= redisLimits.groups) return `ERR At most ${redisLimits.groups} groups can be monitored. Remove one first`;
  const settings = { ...defaultSettings, ...command.settings };
  const distinct = new Map(command.replicas?.map((replica) => [addressText(replica), replica]));
  const replicas = [...distinct.values()]
    .filter((replica) => !isSameAddress(replica, primary))
    .map(({ host, port }) => ({ host, port, status: 'current' as const }));
  const problem = groupProblem(name, [primary, ...replicas], settings);
  if (problem !== undefined) return `ERR ${problem}`;
  const id = nextRevision(step);
  return storeIfItFits(step, { name, id, revision: id, settings, epoch: 0, primary, runId: '', replicas, verdicts: [] });
}

/** Changes all of the given settings, or none. */
export function configureGroup(
  step: Step,
  command: { readonly name: string; readonly settings: Partial<GroupSettings> },
): Refusal {
  const group = step.state.redis.get(command.name);
  if (!group) return noSuchGroup;
  const settings = { ...group.settings, ...command.settings };
  const problem = groupProblem(group.name, [], settings);
  return problem === undefined ? storeIfItFits(step, { ...group, settings }) : `ERR ${problem}`;
}

/** Stops monitoring a group. Its servers keep their roles. */
export function removeGroup({ state, emit }: Step, { name }: { readonly name: string }): Refusal {
  if (!state.redis.get(name)) return noSuchGroup;
  state.redis.delete(name);
  state.removedGroups.delete(name);
  state.removedGroups.set({ name });
  const [oldest] = state.removedGroups.values();
  if (oldest && state.removedGroups.size > maxRemovedGroups) state.removedGroups.delete(oldest.name);
  emit({ kind: 'redis', name });
  return undefined;
}

/** Forgets the replicas of these groups, and returns the number of groups. A group in a failover needs its replicas, and is skipped. */
export function resetGroups(step: Step, { names }: { readonly names: readonly string[] }): number {
  const groups = names.flatMap((name) => step.state.redis.get(name) ?? []).filter((group) => !group.plan);
  for (const group of groups) storeGroup(step, { ...group, revision: nextRevision(step), replicas: [] });
  return groups.length;
}

function storeIfItFits(step: Step, group: Group): Refusal {
  return step.state.redis.fits(group) ? storeGroup(step, group) : stateIsFull;
}
