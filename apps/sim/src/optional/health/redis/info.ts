import { redisPort } from './server.ts';
import type { RedisServer } from './server.ts';

/** Returns the server's answer to `INFO server persistence replication keyspace`. `others` are the servers that may be its replicas. */
export function infoOf(server: RedisServer, others: readonly RedisServer[]): string {
  const { history } = server;
  const replicas = others.flatMap((other) => {
    const link = other.linkTo(server);
    const state = other.isLinked ? 'online' : 'wait_bgsave';
    return link ? [`ip=${other.host},port=${redisPort},state=${state},offset=${link.acknowledged},lag=0`] : [];
  });
  return [
    '# Server',
    'redis_version:7.2.0',
    `run_id:${server.runId}`,
    `uptime_in_seconds:${Math.floor((server.setup.nowMs() - server.startedMs) / 1000)}`,
    '',
    '# Persistence',
    'loading:0',
    `rdb_changes_since_last_save:${server.changes}`,
    `rdb_last_load_keys_loaded:${server.loadedKeys}`,
    `aof_enabled:${Number(server.setup.persistence === 'append-only')}`,
    '',
    '# Replication',
    ...roleLines(server),
    `connected_slaves:${replicas.length}`,
    ...replicas.map((replica, i) => `slave${i}:${replica}`),
    `master_failover_state:${server.handover?.state ?? 'no-failover'}`,
    `master_replid:${history.replid}`,
    `master_replid2:${history.replid2}`,
    `master_repl_offset:${server.offset}`,
    `second_repl_offset:${history.secondOffset}`,
    '',
    '# Keyspace',
    ...(server.data.keys > 0 ? [`db0:keys=${server.data.keys},expires=0,avg_ttl=0`] : []),
    '',
  ].join('\r\n');
}

function roleLines({ primary, isLinked, linkLostMs, offset, setup }: RedisServer): readonly string[] {
  if (primary === undefined) return ['role:master'];
  const downSeconds = linkLostMs === undefined ? -1 : Math.floor((setup.nowMs() - linkLostMs) / 1000);
  return [
    'role:slave',
    `master_host:${primary.host}`,
    `master_port:${redisPort}`,
    `master_link_status:${isLinked ? 'up' : 'down'}`,
    'master_sync_in_progress:0',
    `slave_repl_offset:${offset}`,
    ...(isLinked ? [] : [`master_link_down_since_seconds:${downSeconds}`]),
    `slave_priority:${setup.priority}`,
  ];
}
