import type { Command } from '../../machine/commands.ts';
import { isSameAddress, type Address, type Group } from '../../machine/redis/group.ts';
import type { FreshInfo } from './choose-candidate.ts';
import { replicaAt, type Conflict } from './standing.ts';

/** Returns the command that records an operator's decision to keep the data of `kept`, or the text of a refusal. */
export function resolveConflict(
  group: Group,
  conflicts: readonly Conflict[],
  kept: Address,
  infoOf: FreshInfo,
): Command<'planFailover' | 'recordServers'> | string {
  const { name, revision, runId } = group;
  const [info, isNamed] = [infoOf(kept), isSameAddress(kept, group.primary)];
  if (conflicts.length === 0) return 'ERR This member sees no conflict in the group. SENTINEL FAILOVER changes its primary';
  if (!isNamed && !replicaAt(group, kept)) return 'ERR The group has no server with this address. Write it as /status.json does';
  if (!info || info.isLoading) return 'ERR That server is down, is loading, or belongs to another group';
  if (!isNamed) return { op: 'planFailover', name, revision, plan: { candidate: kept, runId: info.runId, reason: 'adopted' } };
  if (info.role === 'slave') return 'ERR That server is already named, but is a replica. Send it REPLICAOF NO ONE';
  const replicas = group.replicas.map((replica) =>
    conflicts.some(({ server }) => isSameAddress(server, replica)) ? { ...replica, status: 'deposed' as const } : replica,
  );
  return { op: 'recordServers', name, revision, runId, replicas };
}
