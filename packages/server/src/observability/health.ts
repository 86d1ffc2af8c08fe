import type { MemberId } from '@quorate/interface';
import type { LinkProblem, Replica, ReplicaStatus } from '@quorate/replica';
import type { Health } from '../service/service-definition.ts';

/** The inputs to a member's health that come from the process and the service, not from the replica. */
export interface HealthConditions {
  /** The state of the client listeners. Default `open`. */
  readonly listeners?: 'starting' | 'open' | 'stopping';
  /** The version of the state machine that the service's clients need. Default 1. */
  readonly minVersionInForce?: number | undefined;
  /** Returns why the service cannot serve clients yet, or undefined if it can. */
  readonly notReadyReason?: () => string | undefined;
}

/**
 * Decides whether a member is healthy and ready; every probe uses this function. A member is healthy if its listeners are open,
 * its disk completes writes, it has joined, it knows a leader and has caught up with it, and its service can serve clients. Without a leader, the reason is
 * etcd's `RAFT NO LEADER`, followed by any problems with the links to other members.
 */
export function healthOf(
  replica: Pick<Replica, 'status'>,
  nameOf: (id: MemberId) => string,
  { listeners = 'open', minVersionInForce = 1, notReadyReason }: HealthConditions = {},
): Health {
  const status = replica.status();
  const reason =
    memberProblem(status, listeners, nameOf) ?? versionProblem(status, minVersionInForce) ?? notReadyReason?.() ?? '';
  return { healthy: reason === '', reason };
}

function memberProblem(
  { state, leader, troubles, joining, caughtUp, isDiskStalled, stateProblem }: ReplicaStatus,
  listeners: NonNullable<HealthConditions['listeners']>,
  nameOf: (id: MemberId) => string,
): string | undefined {
  if (state !== 'running') return `MEMBER ${state.toUpperCase()}`;
  if (listeners !== 'open') return `MEMBER ${listeners.toUpperCase()}`;
  if (isDiskStalled === true) return 'DISK STALLED';
  if (stateProblem !== undefined) return 'STATE WRONG';
  if (leader === undefined) return noLeader(troubles, nameOf);
  if (joining === true) return 'MEMBER JOINING';
  return caughtUp === false ? 'MEMBER CATCHING UP' : undefined;
}

function versionProblem({ machine, behind }: ReplicaStatus, minVersion: number): string | undefined {
  // A member counts as ready during a rolling upgrade. The upgrade waits for each member to be ready before it restarts the next,
  // so it would otherwise never finish.
  if (minVersion <= 1 || machine.versionInForce >= minVersion || behind?.upgrading === true) return undefined;
  const missing = behind?.unlinked ?? [];
  return `VERSION ${minVersion} NOT IN FORCE${missing.length === 0 ? '' : `: start or remove ${missing.join(', ')}`}`;
}

function noLeader(troubles: readonly LinkProblem[], nameOf: (id: MemberId) => string): string {
  const known = [
    withNames(troubles, 'its data directory was replaced, refused by', (problem) =>
      problem.wiped ? nameOf(problem.peer) : undefined,
    ),
    withNames(troubles, 'no link to', ({ peer, code, wiped }) =>
      wiped ? undefined : `${nameOf(peer)}${code === undefined ? '' : ` (${code})`}`,
    ),
  ].filter((text) => text !== '');
  return known.length === 0 ? 'RAFT NO LEADER' : `RAFT NO LEADER: ${known.join('; ')}`;
}

function withNames(troubles: readonly LinkProblem[], words: string, name: (problem: LinkProblem) => string | undefined): string {
  const names = troubles.map(name).filter((text) => text !== undefined);
  return names.length === 0 ? '' : `${words} ${names.toSorted().join(', ')}`;
}
