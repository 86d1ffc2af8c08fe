import type { MemberId } from '@quorate/interface';
import type { PendingChange, ReplicaStatus } from '@quorate/replica';
import { entriesBetween, memberName } from '@quorate/replica/internal';
import { peerProgress } from './protocol-state.ts';

/** One member's view of its cluster, as JSON for a status page. */
export interface ClusterStatus {
  /** The name of this member. Like `clusterId` and `protocol`, it is empty until the storage is open. */
  readonly name: string;
  readonly clusterId: string;
  readonly protocol: string;
  /** The id of the cluster's history, once the members have agreed on it. */
  readonly history?: string;
  /** The name of the leader, or null if this member knows none. */
  readonly leader: string | null;
  /** The memory of the state and its limit, if it has one. */
  readonly memory?: ReplicaStatus['memory'];
  /** The unfinished repairs and other membership changes, if there are any. */
  readonly pendingChanges?: readonly (Omit<PendingChange, 'id'> & { readonly id: string })[] | undefined;
  /** The features that members hold back, if there are any. */
  readonly pendingFeatures?: ReplicaStatus['pendingFeatures'];
  /** The members that are much slower than the others, and those whose wall clock is wrong, if there are any. */
  readonly slowMembers?: ReplicaStatus['slowMembers'];
  readonly skewedClocks?: ReplicaStatus['skewedClocks'];
  /** The repairs that this member has had, granted and put off, if it has self-repair. */
  readonly repairs?: ReplicaStatus['repairs'];
  /** The certificates to renew first, if the member has TLS. */
  readonly certificates?: ReplicaStatus['certificates'];
  readonly members: readonly {
    /** In hexadecimal, as log messages show it. */
    readonly id: string;
    readonly name: string;
    readonly role: 'leader' | 'voter' | 'learner';
    readonly isSelf: boolean;
    readonly isLinked: boolean;
    /** The error code with which the last link to that member failed, or empty if none is known. */
    readonly trouble: string;
    /** The time since the leader last heard from that member. Null unless this member is the leader and has heard from it. */
    readonly silentMs: number | null;
    /** The number of committed entries that the member has not acknowledged. Null like `silentMs`. */
    readonly lag: number | null;
  }[];
}

/** Describes the cluster from a replica's status at the monotonic time `nowMs`. `self` defaults to the identity in the status. */
export function clusterStatus(
  {
    identity,
    config,
    core,
    leader,
    memory,
    pendingChanges,
    pendingFeatures,
    slowMembers,
    skewedClocks,
    repairs,
    certificates,
    links = [],
    troubles = [],
  }: Partial<ReplicaStatus> & Pick<ReplicaStatus, 'config'>,
  nowMs: number,
  self: MemberId | undefined = identity?.member,
): ClusterStatus {
  // Only the leader knows the progress of the other members.
  const peers = peerProgress(leader !== undefined && leader === self ? (core?.detail ?? {}) : {});
  return {
    name: identity?.name ?? '',
    clusterId: identity?.clusterId ?? '',
    protocol: identity?.protocol ?? '',
    ...(identity?.history !== undefined && { history: identity.history }),
    leader: leader === undefined ? null : memberName(config, leader),
    ...(memory && { memory }),
    ...(pendingChanges && { pendingChanges: pendingChanges.map((change) => ({ ...change, id: change.id.toString(16) })) }),
    ...(pendingFeatures && { pendingFeatures }),
    ...(slowMembers && { slowMembers }),
    ...(skewedClocks && { skewedClocks }),
    ...(repairs && { repairs }),
    ...(certificates && { certificates }),
    members: config.members.map(({ id }) => {
      const peer = peers.get(id);
      const role = config.learners.includes(id) ? 'learner' : 'voter';
      return {
        id: id.toString(16),
        name: memberName(config, id),
        role: id === leader ? 'leader' : role,
        isSelf: id === self,
        isLinked: id === self || links.some((link) => link.kind === 'member' && link.peer === id),
        trouble: troubles.find((trouble) => trouble.peer === id)?.code ?? '',
        silentMs: peer === undefined ? null : Math.max(0, Math.round(nowMs - peer.heardAtMs)),
        lag: peer === undefined ? null : entriesBetween(peer.position, core?.commit ?? 0),
      };
    }),
  };
}
