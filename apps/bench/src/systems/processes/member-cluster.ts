import { connectEtcd, type EtcdConnection } from './etcd-connection.ts';
import { createCluster, healthyWithinMs, type LaunchOptions, type ServiceProgram } from './launcher.ts';
import type { ClusterPlan, MemberProcess } from './member-process.ts';

/** Options of {@link startCluster}. The cluster uses free loopback ports and a temporary data directory. */
export interface MemberClusterOptions {
  /** The path of `quorate-kv.mjs` or `quorate-lock.mjs`. The package must have been built. */
  readonly program: string;
  /** The service that `program` runs. The cluster's `connections` work only with `kv`. Default: `kv`. */
  readonly service?: 'kv' | 'lock';
  readonly size: number;
  readonly protocol?: string;
  readonly transport?: string;
  readonly storage?: string;
  /** True to also open a listener for native clients on each member. Default: false. */
  readonly native?: boolean;
  /** The directory in which the temporary data directory is created. Default: the system's temporary directory. */
  readonly parent?: string;
  /** Additional flags for every member, appended to the generated ones. Default: none. */
  readonly extraFlags?: readonly string[];
}

/** A cluster of member processes, with one etcd connection to each. Members are identified by position, from 0. */
export interface MemberCluster {
  readonly plan: ClusterPlan;
  /** The directory with the members' data and logs. `close` removes it unless `keep` is set. */
  readonly directory: string;
  readonly endpoints: readonly string[];
  /** The URLs for native clients. Empty unless the option `native` was set. */
  readonly nativeEndpoints: readonly string[];
  readonly connections: readonly EtcdConnection[];
  readonly processes: readonly MemberProcess[];
  untilHealthy(): Promise<void>;
  /** Restarts a member that has exited, and waits until it is healthy. */
  restart(position: number): Promise<void>;
  /** Sends a signal to a member and waits for its exit. Resolves with its exit code or signal. */
  end(position: number, signal: NodeJS.Signals): Promise<string>;
  /** Returns the position of the member that reports itself as the leader. Rejects if none does. */
  leaderPlace(): Promise<number>;
  /** Stops all members (SIGTERM, then SIGKILL after 5 s), and removes their data unless `keep` is true. */
  close(options?: { readonly keep?: boolean }): Promise<void>;
}

/**
 * Starts a cluster, by default with Raft, TCP and file storage. It does not wait for the members: call `untilHealthy`, which
 * rejects if a member exits or is not healthy within 60 s.
 *
 * @example
 * ```ts
 * const cluster = await startCluster({ program: 'node_modules/@quorate/kv/bin/quorate-kv.mjs', size: 3 });
 * try {
 *   await cluster.untilHealthy();
 *   await cluster.connections[0]?.put('greeting', 'hello', 5000);
 * } finally {
 *   await cluster.close();
 * }
 * ```
 */
export async function startCluster(options: MemberClusterOptions): Promise<MemberCluster> {
  const cluster = await createCluster(...launchOf(options));
  const { plan, directory, members } = cluster;
  const processes = members.map((member) => member.start());
  const endpoints = members.map(({ url }) => url);
  const connections = endpoints.map((url) => connectEtcd(url));
  return {
    plan,
    directory,
    endpoints,
    nativeEndpoints: plan.members.flatMap(({ nativePort }) =>
      nativePort === undefined ? [] : [`tcp://127.0.0.1:${nativePort}`],
    ),
    connections,
    processes,
    async untilHealthy() {
      await Promise.all(processes.map((member) => member.untilHealthy(healthyWithinMs)));
    },
    async restart(position) {
      const started = present(members[position]).start();
      processes[position] = started;
      await started.untilHealthy(healthyWithinMs);
    },
    end: (position, signal) => present(members[position]).end(signal),
    leaderPlace: () => leaderPlace(connections),
    async close({ keep = false } = {}) {
      for (const connection of connections) connection.close();
      await cluster.close({ signal: 'SIGTERM', keep });
    },
  };
}

/** Translates the options into the launcher's arguments. */
export function launchOf(options: MemberClusterOptions): [ServiceProgram, LaunchOptions] {
  const { program, service, native = false, extraFlags = [] } = options;
  const listeners = [...(native ? ['native'] : []), ...(service === 'lock' ? ['zk'] : [])];
  return [
    { program, listeners },
    { ...options, flags: extraFlags, directorySuffix: '.quorate' },
  ];
}

async function leaderPlace(connections: readonly EtcdConnection[]): Promise<number> {
  for (const [position, connection] of connections.entries()) {
    const { leader, memberId } = await connection.status(healthyWithinMs);
    if (leader !== 0n && leader === memberId) return position;
  }
  throw new Error('no member reports itself as the leader');
}

function present<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('the cluster has no member at this position');
  return value;
}
