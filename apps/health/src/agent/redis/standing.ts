// Which servers may be told to follow the primary. `REPLICAOF` replaces a server's data, so it needs a decision in the log, or proof
// that nothing is lost.
import { isObjectivelyDown, isSameAddress, type Address, type Group, type KnownReplica } from '../../machine/redis/group.ts';
import { hasNewWrites, holdsAllOf } from './data-evidence.ts';
import type { ServerInfo } from './server-info.ts';
import type { ServerView } from './server-probe.ts';

/** What a member has seen of the servers of a group. */
export interface Sightings {
  readonly view: (address: Address) => ServerView | undefined;
  /** True if an unrelated group has this server as its primary, by its address or its run id. */
  readonly isOtherPrimary: (address: Address, runId?: string) => boolean;
}

/** The situations that only an operator can decide, each with what it says about its server. */
export const conflictTexts = {
  'second-primary': 'calls itself a primary, and may have writes that the named primary lacks',
  'other-source': 'follows another server, and may have writes that the named primary lacks',
  'no-candidate': 'is the primary and is down, and no server that answers is known to have its data',
} as const;

/** A server that the members leave as it is until an operator decides. */
export interface Conflict {
  readonly kind: keyof typeof conflictTexts;
  readonly server: Address;
}

/** `own` may be told to follow the primary, `foreign` belongs to another group, and `undecided` needs more time. */
type Standing = 'own' | 'foreign' | 'undecided' | 'second-primary' | 'other-source';

/** An empty primary may be a new server at a reused address. It gets this long to receive writes, or a group of its own. */
const emptyGraceSeconds = 10;

/** Returns a server's last answer, if its connection is still open. */
export function answerOf(seen: Pick<Sightings, 'view'>, address: Address): ServerInfo | undefined {
  const view = seen.view(address);
  return view?.isConnected ? view.info : undefined;
}

/** Returns the entry of the replica with this address. */
export function replicaAt(group: Group, address: Address | undefined): KnownReplica | undefined {
  return group.replicas.find((replica) => isSameAddress(replica, address));
}

/** True if the server is another group's primary, or follows one. */
export function isForeign(group: Group, server: Address, info: ServerInfo, seen: Sightings): boolean {
  if (!info.primary) return seen.isOtherPrimary(server, info.runId);
  return !replicaAt(group, info.primary) && seen.isOtherPrimary(info.primary);
}

/** Judges a known replica by its answer and that of the primary. */
export function standingOf(group: Group, primary: ServerInfo, replica: KnownReplica, seen: Sightings): Standing {
  const info = answerOf(seen, replica);
  if (!info || info.runId === primary.runId) return 'undecided';
  if (isSameAddress(group.primary, info.primary)) return 'own';
  if (isForeign(group, replica, info, seen)) return 'foreign';
  if (replica.status === 'deposed') return 'own';
  if (info.isLoading) return 'undecided';
  if (info.role === 'slave') {
    // It may know the primary under another address.
    if (primary.attached.some((one) => isSameAddress(one, replica))) return 'own';
    const isRelated = [primary.historyId, primary.previousHistoryId].includes(info.historyId) || holdsAllOf(primary, info);
    return isRelated || hasLostItsSource(group, replica, info, seen) ? 'own' : 'other-source';
  }
  const isEmpty = info.keys === 0 && !hasNewWrites(info) && info.online.every((follower) => replicaAt(group, follower));
  const isCopy = holdsAllOf(primary, info);
  if (!isCopy && !isEmpty) return 'second-primary';
  // A silent server may have taken writes since its last answer.
  return !seen.view(replica)?.isDown && (isCopy || info.uptimeSeconds >= emptyGraceSeconds) ? 'own' : 'undecided';
}

/** True for a replica whose source cannot be a newer primary than the named one. */
function hasLostItsSource(group: Group, { status }: KnownReplica, info: ServerInfo, seen: Sightings): boolean {
  const source = replicaAt(group, info.primary);
  if (!source) return !info.isLinkUp && status === 'current' && info.keys === 0;
  return info.keys === 0 || source.status === 'deposed' || isSameAddress(group.primary, answerOf(seen, source)?.primary);
}

/** Returns the conflicts that the last answers show. Some also appear for a moment during a failover. */
export function findConflicts(group: Group, seen: Sightings): Conflict[] {
  if (group.plan) return [];
  if (isObjectivelyDown(group)) {
    const hasSurvivor = [group.primary, ...group.replicas].some((server) => answerOf(seen, server));
    return hasSurvivor ? [{ kind: 'no-candidate', server: group.primary }] : [];
  }
  const primary = seen.view(group.primary)?.info;
  if (primary?.role !== 'master' || primary.isLoading) return [];
  return group.replicas.flatMap((replica) => {
    const kind = standingOf(group, primary, replica, seen);
    return kind === 'second-primary' || kind === 'other-source'
      ? [{ kind, server: { host: replica.host, port: replica.port } }]
      : [];
  });
}
