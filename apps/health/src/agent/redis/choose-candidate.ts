import { isSameAddress, type Address, type Group, type Plan } from '../../machine/redis/group.ts';
import { hasLostData } from './data-evidence.ts';
import type { ServerInfo } from './server-info.ts';

/** Returns a server's answer to a question that was asked for this decision, or undefined if it is silent, serves no clients or belongs to another group. */
export type FreshInfo = (address: Address) => ServerInfo | undefined;

/** Returns the plan that promotes the best replica, or undefined if none is fit. */
export function chooseCandidate(group: Group, infoOf: FreshInfo, reason: Plan['reason']): Plan | undefined {
  const primary = infoOf(group.primary);
  const fit = group.replicas.flatMap(({ host, port, status }) => {
    const info = infoOf({ host, port });
    // A server with the primary's run id is the primary under another address.
    if (!info || info.isLoading || info.runId === group.runId || info.runId === primary?.runId) return [];
    // A primary that follows another primary is only a copy of it, whatever the group knows of that server.
    const isFollowed =
      primary?.isLinkUp && (isSameAddress({ host, port }, primary.primary) || primary.historyId === info.historyId);
    if (isFollowed && info.role === 'master') return [{ candidate: { host, port }, info, rank: 0 }];
    if (reason === 'adopted' || status !== 'current') return [];
    if (reason === 'restarted' && (!primary || !hasLostData(primary, info))) return [];
    const rank = rankOf(group, info, reason);
    return rank === undefined ? [] : [{ candidate: { host, port }, info, rank }];
  });
  // The data of a replica that has restarted may be of any age, so its priority must not put it before one that is as far.
  const isOvertaken = (one: ServerInfo): boolean =>
    !one.wasLinked && fit.some(({ info }) => info.wasLinked && info.offset >= one.offset);
  const [best] = fit
    .filter(({ info }) => !isOvertaken(info))
    .toSorted(
      (a, b) =>
        a.rank - b.rank ||
        a.info.priority - b.info.priority ||
        b.info.offset - a.info.offset ||
        b.info.keys - a.info.keys ||
        (a.info.runId < b.info.runId ? -1 : 1),
    );
  return best && { candidate: best.candidate, runId: best.info.runId, reason };
}

/** Returns undefined for a server that must not be promoted. Lower ranks are preferred. */
function rankOf(group: Group, info: ServerInfo, reason: Plan['reason']): number | undefined {
  if (info.role === 'slave')
    return info.priority > 0 && (info.wasLinked || (info.keys > 0 && reason !== 'requested')) ? 1 : undefined;
  // Other servers of the group follow it: an operator has failed over by hand, or the state is from a backup. It has the latest writes.
  const servers = [group.primary, ...group.replicas];
  if (info.online.some((follower) => servers.some((server) => isSameAddress(server, follower)))) return 0;
  // A plan that was dropped may have promoted it. Without it, a group with one replica would stay without a primary.
  return reason === 'down' && info.previousHistoryEnd > 0 ? 2 : undefined;
}
