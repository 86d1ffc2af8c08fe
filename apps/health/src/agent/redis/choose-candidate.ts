import { isSameAddress, type Address, type Group, type Plan } from '../../machine/redis/group.ts';
import type { ServerInfo } from './server-info.ts';

/** Returns a server's answer to a question that was asked for this decision, or undefined if it is silent. */
export type FreshInfo = (address: Address) => ServerInfo | undefined;

/** Returns the plan that promotes the best replica, or undefined if none is fit. */
export function chooseCandidate(group: Group, infoOf: FreshInfo, reason: Plan['reason']): Plan | undefined {
  const primary = infoOf(group.primary);
  const fit = group.replicas.flatMap(({ host, port, status }) => {
    const info = infoOf({ host, port });
    // A server with the primary's run id is the primary under another address.
    if (!info || info.isLoading || info.runId === group.runId || info.runId === primary?.runId) return [];
    if (reason === 'restarted' && (!primary || hasHistoryOf(primary, info))) return [];
    // A primary that follows another primary is only a copy of it, whatever the group knows of that server.
    const isFollowed = info.role === 'master' && primary?.isLinkUp && isSameAddress({ host, port }, primary.primary);
    if (!isFollowed && status !== 'current') return [];
    const rank = isFollowed ? 0 : rankOf(group, info, reason);
    return rank === undefined ? [] : [{ candidate: { host, port }, info, rank }];
  });
  const [best] = fit.toSorted(
    (a, b) =>
      a.rank - b.rank ||
      a.info.priority - b.info.priority ||
      b.info.offset - a.info.offset ||
      (a.info.runId < b.info.runId ? -1 : 1),
  );
  return best && { candidate: best.candidate, runId: best.info.runId, reason };
}

/** Returns undefined for a server that must not be promoted. Lower ranks are preferred. */
function rankOf(group: Group, info: ServerInfo, reason: Plan['reason']): number | undefined {
  if (info.role === 'slave') return info.priority > 0 && info.wasLinked ? 1 : undefined;
  // Other servers of the group follow it: an operator has failed over by hand, or the state is from a backup. It has the latest writes.
  const servers = [group.primary, ...group.replicas];
  if (info.online.some((follower) => servers.some((server) => isSameAddress(server, follower)))) return 0;
  // A plan that was dropped may have promoted it. Without it, a group with one replica would stay without a primary.
  return reason === 'down' && info.previousHistoryEnd > 0 ? 2 : undefined;
}

/** True if the primary holds all that the replica has received. */
function hasHistoryOf(primary: ServerInfo, replica: ServerInfo): boolean {
  if (replica.historyId === primary.historyId) return true;
  return replica.historyId === primary.previousHistoryId && replica.offset < primary.previousHistoryEnd;
}
