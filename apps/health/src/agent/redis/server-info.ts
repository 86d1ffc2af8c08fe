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
}

/** The command whose answer {@link parseInfo} reads. Several sections in one command need Redis 7. */
export const infoCommand: readonly string[] = ['INFO', 'server', 'persistence', 'replication'];

/** Parses the answer to {@link infoCommand}. Returns undefined if it lacks the run id or the role. */
export function parseInfo(text: string): ServerInfo | undefined {
  const fields = new Map<string, string>();
  const online: Address[] = [];
  for (const line of text.split(/\r?\n/u)) {
    const colon = line.indexOf(':');
    if (colon > 0) fields.set(line.slice(0, colon), line.slice(colon + 1));
    const [, host, port] = /^slave\d+:ip=([^,]+),port=(\d+),state=online\b/u.exec(line) ?? [];
    if (host !== undefined) online.push({ host, port: Number(port) });
  }
  const number = (name: string, fallback: number): number =>
    /^-?\d+$/u.test(fields.get(name) ?? '') ? Number(fields.get(name)) : fallback;
  const [runId = '', role] = [fields.get('run_id'), fields.get('role')];
  if (!/^[\w-]{1,64}$/u.test(runId) || (role !== 'master' && role !== 'slave')) return undefined;
  return {
    runId,
    role,
    isLoading: fields.get('loading') === '1' || fields.get('async_loading') === '1',
    isHandingOver: (fields.get('master_failover_state') ?? 'no-failover') !== 'no-failover',
    needsReplicasToWrite: fields.has('min_slaves_good_slaves'),
    online: online.filter(isValidAddress),
    historyId: fields.get('master_replid') ?? '',
    offset: number('slave_repl_offset', number('master_repl_offset', 0)),
    previousHistoryId: fields.get('master_replid2') ?? '',
    previousHistoryEnd: number('second_repl_offset', -1),
    primary: role === 'slave' ? { host: fields.get('master_host') ?? '', port: number('master_port', 0) } : undefined,
    isLinkUp: fields.get('master_link_status') === 'up',
    wasLinked: number('master_link_down_since_seconds', 0) !== -1,
    priority: number('slave_priority', 100),
  };
}
