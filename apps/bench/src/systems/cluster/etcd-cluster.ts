import { spawnSync } from 'node:child_process';
import { responseTimeoutMs } from '../../measure/slices/slice-plan.ts';
import { connectEtcd } from '../processes/etcd-connection.ts';
import { startEtcd } from '../processes/etcd-server.ts';
import type { EtcdOptions } from '../processes/etcd-server.ts';
import { fetchMetrics } from './fetch-metrics.ts';
import { sumOf } from './metrics-page.ts';
import { processCpuSeconds } from './process-cpu.ts';
import { startingAt } from './running-cluster.ts';
import type { MemberCounters, RunningCluster } from './running-cluster.ts';

/** Returns the version that `etcd --version` prints, or undefined if etcd is not installed. */
export function etcdVersion(): string | undefined {
  const { stdout, error } = spawnSync('etcd', ['--version'], { encoding: 'utf8' });
  if (error !== undefined) return undefined;
  return /etcd Version: (\S+)/u.exec(stdout)?.[1] ?? 'unknown';
}

/** Starts an etcd cluster and waits until it responds. */
export async function startEtcdCluster(options: EtcdOptions): Promise<RunningCluster> {
  const server = await startEtcd(options);
  const { endpoints, pids } = server;
  const findLeader = async (): Promise<number> => {
    for (const [position, endpoint] of endpoints.entries()) {
      const connection = connectEtcd(endpoint);
      const { leader, memberId } = await connection.status(responseTimeoutMs).finally(() => connection.close());
      if (leader === memberId) return position;
    }
    throw new Error('no etcd member reports itself as the leader');
  };
  const countersOf = async (endpoint: string, position: number): Promise<MemberCounters> => {
    const lines = await fetchMetrics(endpoint);
    return {
      name: `n${position + 1}`,
      leads: sumOf(lines, 'etcd_server_is_leader') === 1,
      cpuSeconds: sumOf(lines, 'process_cpu_seconds_total') ?? processCpuSeconds(pids[position] ?? 0) ?? Number.NaN,
      messagesByKind: undefined,
      bytes: sumOf(lines, 'etcd_network_peer_sent_bytes_total'),
      syncs: sumOf(lines, 'etcd_disk_wal_fsync_duration_seconds_count'),
    };
  };
  return {
    endpoints,
    leaderFirst: async () => startingAt(endpoints, await findLeader()),
    counters: () => Promise.all(endpoints.map(countersOf)),
    pids: () => pids,
    close: () => server.close(),
  };
}
