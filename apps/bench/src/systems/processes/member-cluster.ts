import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectEtcd, type EtcdConnection } from './etcd-connection.ts';
import { freePorts } from './free-ports.ts';
import { type ClusterPlan, type MemberProcess, startMember } from './member-process.ts';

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

const healthyWithinMs = 60_000;
const stopWithinMs = 5_000;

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
  const directory = await mkdtemp(join(options.parent ?? tmpdir(), 'quorate-cluster-'));
  const plan = await planCluster(directory, options);
  const processes = plan.members.map((member) => startMember(plan, member));
  const endpoints = plan.members.map(({ clientPort }) => `http://127.0.0.1:${clientPort}`);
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
      const started = startMember(plan, present(plan.members[position]));
      processes[position] = started;
      await started.untilHealthy(healthyWithinMs);
    },
    end(position, signal) {
      const member = present(processes[position]);
      member.kill(signal);
      return member.ended;
    },
    leaderPlace: () => leaderPlace(connections),
    async close({ keep = false } = {}) {
      for (const connection of connections) connection.close();
      await endAll(processes);
      if (!keep) await rm(directory, { recursive: true, force: true });
    },
  };
}

/** Chooses the members' names, ports and directories. */
export async function planCluster(directory: string, options: MemberClusterOptions): Promise<ClusterPlan> {
  const { program, size, protocol = 'raft', transport = 'tcp', storage = 'file', native = false, extraFlags = [] } = options;
  const ports = await freePorts(size * 4);
  const members = Array.from({ length: size }, (_, position) => {
    const name = `n${position + 1}`;
    const [clientPort = 0, peerPort = 0, nativePort = 0, zooKeeperPort = 0] = ports.slice(position * 4);
    return {
      name,
      clientPort,
      peerPort,
      nativePort: native ? nativePort : undefined,
      zooKeeperPort: options.service === 'lock' ? zooKeeperPort : undefined,
      directory: join(directory, `${name}.quorate`),
    };
  });
  return { program, members, protocol, transport, storage, extraFlags };
}

async function leaderPlace(connections: readonly EtcdConnection[]): Promise<number> {
  for (const [position, connection] of connections.entries()) {
    const { leader, memberId } = await connection.status(healthyWithinMs);
    if (leader !== 0n && leader === memberId) return position;
  }
  throw new Error('no member reports itself as the leader');
}

async function endAll(processes: readonly MemberProcess[]): Promise<void> {
  for (const member of processes) member.kill('SIGTERM');
  const timeoutTimer = setTimeout(() => {
    for (const member of processes) member.kill('SIGKILL');
  }, stopWithinMs);
  await Promise.all(processes.map((member) => member.ended));
  clearTimeout(timeoutTimer);
}

function present<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('the cluster has no member at this position');
  return value;
}
