// The commands with which members report on servers and decide on failovers.
import type { Step } from '../step.ts';
import { isObjectivelyDown, isSameAddress, type Group, type KnownReplica, type Plan } from './group.ts';
import { groupHasChanged, nextRevision, noSuchGroup, storeGroup, type Refusal } from './store-group.ts';

/** The state of a group on which a decision was based. The decision is void if the group has moved on. */
type Basis = Pick<Group, 'name' | 'revision'>;

/** Records whether a node calls the primary of this epoch down. */
export function reportVerdict(
  step: Step,
  { name, id, epoch, node, isDown }: Pick<Group, 'name' | 'id' | 'epoch'> & { readonly node: string; readonly isDown: boolean },
): undefined {
  const group = step.state.redis.get(name);
  if (group?.id !== id || group.epoch !== epoch || group.verdicts.includes(node) === isDown) return;
  // Nothing would end the verdict of a node that has already failed or been removed.
  if (isDown && !step.state.catalog.isAlive(node)) return;
  storeGroup(step, { ...group, verdicts: isDown ? [...group.verdicts, node] : group.verdicts.filter((one) => one !== node) });
}

/** Records the primary's `run_id` and the replicas, as the leader has found them. */
export function recordServers(
  step: Step,
  command: Basis & { readonly runId: string; readonly replicas: readonly KnownReplica[] },
): undefined {
  const group = groupAt(step, command);
  if (group && !group.plan) storeGroup(step, { ...group, runId: command.runId, replicas: command.replicas });
}

/** Begins a failover. */
export function planFailover(step: Step, { name, revision, plan }: Basis & { readonly plan: Plan }): Refusal {
  const group = step.state.redis.get(name);
  if (!group) return noSuchGroup;
  if (group.plan) return 'INPROG Failover already in progress';
  const isDue = plan.reason !== 'down' || isObjectivelyDown(group);
  if (group.revision !== revision || !isDue || !group.replicas.some((replica) => isSameAddress(replica, plan.candidate))) {
    return groupHasChanged;
  }
  return storeGroup(step, { ...group, revision: nextRevision(step), plan });
}

/** Ends a failover without a switch. */
export function dropPlan(step: Step, command: Basis): undefined {
  const group = groupAt(step, command);
  if (group?.plan) storeGroup(step, { ...group, revision: nextRevision(step), plan: undefined });
}

/** Ends a failover by naming its candidate as the primary of the next epoch. */
export function switchPrimary(step: Step, command: Basis): undefined {
  const group = groupAt(step, command);
  if (!group?.plan) return;
  const { candidate, runId } = group.plan;
  storeGroup(step, {
    ...group,
    revision: nextRevision(step),
    epoch: group.epoch + 1,
    primary: candidate,
    runId,
    replicas: [
      ...group.replicas.filter((replica) => !isSameAddress(replica, candidate)),
      { ...group.primary, status: 'deposed' },
    ],
    verdicts: [],
    plan: undefined,
  });
}

function groupAt({ state }: Step, { name, revision }: Basis): Group | undefined {
  const group = state.redis.get(name);
  return group?.revision === revision ? group : undefined;
}
