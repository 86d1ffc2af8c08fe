// What the answers to `INFO` prove about the data of two servers. Differing replication ids alone prove nothing, because an
// append-only file restores all data but no id.
import type { ServerInfo } from './server-info.ts';

/** True if `holder` has every write that `other` has. */
export function holdsAllOf(holder: ServerInfo, other: ServerInfo): boolean {
  // A server that has not been written to since its history branched is still at a position in the earlier one.
  const ids = other.offset < other.previousHistoryEnd ? [other.historyId, other.previousHistoryId] : [other.historyId];
  if (ids.includes(holder.historyId)) return other.offset <= holder.offset;
  return ids.includes(holder.previousHistoryId) && other.offset < holder.previousHistoryEnd;
}

/** True if a primary has come back from a restart without data that the replica still has. */
export function hasLostData(primary: ServerInfo, replica: ServerInfo): boolean {
  if (replica.keys === 0 || holdsAllOf(primary, replica)) return false;
  // It has come back as a replica, so it has taken no writes that a failover could lose.
  if (primary.role === 'slave') return replica.wasLinked || replica.historyId === primary.historyId || primary.keys === 0;
  if (replica.historyId === primary.historyId) return false;
  // Replayed commands count as changes, and cannot be told from new writes. The margin allows for a replica that lags behind deletions.
  if (primary.hasAppendOnlyFile) return primary.loadedKeys === 0 && 2 * Math.max(primary.keys, primary.changes) < replica.keys;
  if (primary.loadedKeys === 0) return true;
  const isOlderDump =
    primary.previousHistoryEnd > 0 && [replica.historyId, replica.previousHistoryId].includes(primary.previousHistoryId);
  // The replica may be ahead only by heartbeats, which are not worth the writes since the restart.
  return isOlderDump && (!hasNewWrites(primary) || replica.keys > primary.loadedKeys);
}

/** True if clients may have written to a server that has started recently. */
export function hasNewWrites({ changes, keys, loadedKeys }: ServerInfo): boolean {
  return changes > 0 || keys > loadedKeys;
}
