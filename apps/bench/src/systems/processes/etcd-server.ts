import { tmpdir } from 'node:os';
import { connectEtcd } from './etcd-connection.ts';
import { createCluster } from './launcher.ts';
import type { LaunchedMember } from './launcher.ts';
import type { ClusterPlan, MemberPlan } from './member-process.ts';

/** A running etcd cluster on loopback. */
export interface EtcdServer {
  /** The client URL of the first member. */
  readonly endpoint: string;
  readonly endpoints: readonly string[];
  /** The process ids, in the order of `endpoints`. */
  readonly pids: readonly number[];
  /** Stops all members and removes their data. */
  close(): Promise<void>;
}

/** Options of an etcd cluster to start. */
export interface EtcdOptions {
  /** The number of members. Default: 1. */
  readonly size?: number;
  /** The directory in which the temporary data directory is created. Default: the system's temporary directory. */
  readonly parent?: string;
  /** The path of the etcd executable. Default: `etcd` in the PATH. */
  readonly program?: string;
  /** Additional flags for every member, appended to the generated ones. Default: none. */
  readonly extraFlags?: readonly string[];
}

const startWithinMs = 30_000;
const pollMs = 50;

/**
 * Starts etcd with a temporary data directory, and resolves once it responds. Rejects with the end of its log if it exits or does
 * not respond within 30 s.
 */
export async function startEtcd(options: EtcdOptions = {}): Promise<EtcdServer> {
  const { size = 1, parent = tmpdir(), program = 'etcd', extraFlags = [] } = options;
  const cluster = await createCluster({ program, command: etcdCommand }, { size, parent, flags: extraFlags });
  const { members } = cluster;
  const pids = members.map((member) => member.start().pid);
  const close = (): Promise<void> => cluster.close();
  try {
    await Promise.all(members.map(untilResponding));
  } catch (error) {
    await close();
    throw error;
  }
  const endpoints = members.map(({ url }) => url);
  return { endpoint: endpoints[0] ?? '', endpoints, pids, close };
}

const urlOf = (port: number): string => `http://127.0.0.1:${port}`;

function etcdCommand({ program, members, extraFlags }: ClusterPlan, member: MemberPlan): readonly string[] {
  const flags = {
    name: member.name,
    'data-dir': member.directory,
    'listen-client-urls': urlOf(member.clientPort),
    'advertise-client-urls': urlOf(member.clientPort),
    'listen-peer-urls': urlOf(member.peerPort),
    'initial-advertise-peer-urls': urlOf(member.peerPort),
    'initial-cluster': members.map(({ name, peerPort }) => `${name}=${urlOf(peerPort)}`).join(','),
  };
  return [program, ...Object.entries(flags).flatMap(([name, value]) => [`--${name}`, value]), ...extraFlags];
}

async function untilResponding({ url, process: etcd }: LaunchedMember): Promise<void> {
  const connection = connectEtcd(url);
  const deadline = performance.now() + startWithinMs;
  try {
    for (;;) {
      try {
        await connection.get('started', { serializable: false, timeoutMs: 1_000 });
        return;
      } catch (error) {
        const over = etcd.hasEnded() ? await etcd.ended : undefined;
        if (over !== undefined || performance.now() >= deadline)
          throw new Error(`etcd does not respond (${over ?? 'still running'}): ${etcd.lastWords()}`, { cause: error });
        await new Promise((resolve) => setTimeout(resolve, pollMs));
      }
    }
  } finally {
    connection.close();
  }
}
