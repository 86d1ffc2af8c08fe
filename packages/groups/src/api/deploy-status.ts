import type { FailingTimer, ReplicaStatus } from '@quorate/replica';
import type { NodeContext } from '../node/node-context.ts';

type PendingFeature = NonNullable<ReplicaStatus['pendingFeatures']>[number];

/** The part of a node's status that concerns deploys. It covers the groups with a replica on this node, and omits empty lists. */
export interface DeployStatus {
  /** The groups in which the `version` of this node's program is not active yet. */
  readonly pendingUpgrade?: readonly { readonly group: string; readonly version: number; readonly versionInForce: number }[];
  /** The groups whose `upgrade` has failed on a copy at the node `member`. The node that leads a group knows of all its replicas. */
  readonly failedUpgrade?: readonly (NonNullable<ReplicaStatus['failedUpgrade']> & { readonly group: string })[];
  /** The timers that have thrown or stay due, in the groups that this node leads. */
  readonly failingTimers?: readonly (FailingTimer & { readonly group: string })[];
  /** The features that need every node, with the nodes that are not known to support them. `mutations` also names the waiting `groups`. */
  readonly pendingFeatures?: readonly (PendingFeature & { readonly groups?: readonly string[] })[];
}

/** Gathers the status of the replicas, and adds the features that the directory waits for. */
export function deployStatus({ replicas }: NodeContext, ofDirectory: readonly PendingFeature[] = []): DeployStatus {
  const all = [...replicas.all()].flatMap(({ state, replica, description }) => {
    if (state !== 'running' || replica === undefined) return [];
    const { machine, failedUpgrade, failingTimers: timers = [], pendingFeatures } = replica.status();
    return { group: description.name, machine, failed: failedUpgrade, timers, waitsFor: pendingFeatures?.[0]?.waitsFor ?? [] };
  });
  const pendingUpgrade = all.flatMap(({ group, machine: { version, versionInForce } }) =>
    version > versionInForce ? { group, version, versionInForce } : [],
  );
  const failedUpgrade = all.flatMap(({ group, failed }) => (failed === undefined ? [] : { group, ...failed }));
  const failingTimers = all.flatMap(({ group, timers }) => timers.map((timer) => ({ group, ...timer })));
  const groups = all.flatMap(({ group, waitsFor }) => (waitsFor.length > 0 ? group : [])).toSorted();
  const waitsFor = [...new Set(all.flatMap((status) => status.waitsFor))].toSorted();
  const pendingFeatures = [...ofDirectory, ...(groups.length > 0 ? [{ feature: 'mutations', waitsFor, groups }] : [])];
  return {
    ...(pendingUpgrade.length > 0 && { pendingUpgrade }),
    ...(failedUpgrade.length > 0 && { failedUpgrade }),
    ...(failingTimers.length > 0 && { failingTimers }),
    ...(pendingFeatures.length > 0 && { pendingFeatures }),
  };
}
