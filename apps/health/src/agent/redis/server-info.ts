import { isValidAddress, type Address } from '../../machine/redis/group.ts';

/** What a server has said in its answer to `INFO`. */
export interface ServerInfo {
  readonly runId: string;
  readonly role: 'master' | 'slave';
  readonly isLoading: boolean;
  /** True while the server carries out a `FAILOVER` command. */
  readonly isHandingOver: boolean;
  /** True if `min-replicas-to-write` is in effect. */
  readonly needsReplicasToWrite: boolean;
  /** The replicas that it lists as online. */
  readonly online: readonly Address[];
  /** The replicas that it lists in any state, such as waiting for a full copy. */
  readonly attached: readonly Address[];
  /** The id of its replication history, and its position in it. */
  readonly historyId: string;
  readonly offset: number;
  /** The history that it continues, and the first offset that is not part of that history; -1 if there is none. */
  readonly previousHistoryId: string;
  readonly previousHistoryEnd: number;
  /** The server that a replica follows. */
  readonly primary: Address | undefined;
  readonly isLinkUp: boolean;
  /** False for a replica that has had no link since it started or became a replica. */
  readonly wasLinked: boolean;
  readonly priority: number;
  /** False with `replica-announced no`. */
  readonly isAnnounced: boolean;
  readonly uptimeSeconds: number;
  /** The number of keys in all databases. */
  readonly keys: number;
  /** The number of keys in the dump that it loaded last, including expired ones. The commands of an append-only file do not count. */
  readonly loadedKeys: number;
  /** The number of changes since it started or last saved a dump. */
  readonly changes: number;
  readonly hasAppendOnlyFile: boolean;
}

/** The command whose answer {@link parseInfo} reads. Several sections in one command need Redis 7. */
export const infoCommand: readonly string[] = ['INFO', 'server', 'persistence', 'replication', 'keyspace'];

/** Parses the answer to {@link infoCommand}. Returns undefined if it lacks the run id or the role. */
export function parseInfo(text: string): ServerInfo | undefined {
  const fields = new Map<string, string>();
  const online: Address[] = [];
  const attached: Address[] = [];
  let keys = 0;
  for (const line of text.split(/\r?\n/u)) {
    const colon = line.indexOf(':');
    if (colon > 0) fields.set(line.slice(0, colon), line.slice(colon + 1));
    keys += Number(/^db\d+:keys=(\d+)/u.exec(line)?.[1] ?? 0);
    const [, host, port, state] = /^slave\d+:ip=([^,]+),port=(\d+),state=(\w+)/u.exec(line) ?? [];
    if (host === undefined) continue;
    attached.push({ host, port: Number(port) });
    if (state === 'online') online.push({ host, port: Number(port) });
  }
  const number = (name: string, fallback: number): number =>
    /^-?\d+$/u.test(fields.get(name) ?? '') ? Number(fields.get(name)) : fallback;
  const linkDownSeconds = number('master_link_down_since_seconds', 0);
  const [runId = '', role] = [fields.get('run_id'), fields.get('role')];
  if (!/^[\w-]{1,64}$/u.test(runId) || (role !== 'master' && role !== 'slave')) return undefined;
  return {
    runId,
    role,
    isLoading: fields.get('loading') === '1' || fields.get('async_loading') === '1',
    isHandingOver: (fields.get('master_failover_state') ?? 'no-failover') !== 'no-failover',
    needsReplicasToWrite: fields.has('min_slaves_good_slaves'),
    online: online.filter(isValidAddress),
    attached,
    historyId: fields.get('master_replid') ?? '',
    offset: number('slave_repl_offset', number('master_repl_offset', 0)),
    previousHistoryId: fields.get('master_replid2') ?? '',
    previousHistoryEnd: number('second_repl_offset', -1),
    primary: role === 'slave' ? { host: fields.get('master_host') ?? '', port: number('master_port', 0) } : undefined,
    isLinkUp: fields.get('master_link_status') === 'up',
    // Instead of -1, older servers report the time since 1970.
    wasLinked: linkDownSeconds !== -1 && linkDownSeconds < 1e9,
    priority: number('slave_priority', 100),
    isAnnounced: fields.get('replica_announced') !== '0',
    uptimeSeconds: number('uptime_in_seconds', 0),
    keys,
    loadedKeys: number('rdb_last_load_keys_loaded', keys) + number('rdb_last_load_keys_expired', 0),
    changes: number('rdb_changes_since_last_save', 0),
    hasAppendOnlyFile: fields.get('aof_enabled') === '1',
  };
}
