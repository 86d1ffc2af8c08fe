import { createCluster, type LaunchedMember, type LaunchOptions } from '@quorate/bench/internal';
import type { IssuedFiles } from './authority.ts';
import { serviceProgram } from './service-programs.ts';

/** The options of {@link startHealthCluster}. */
export interface HealthClusterOptions extends LaunchOptions {
  /** Also opens an `https` and a `rediss` port, which ask for client certificates of this authority. Default: no TLS. */
  readonly tls?: IssuedFiles;
}

/** One member of `quorate-health`. Its ports are on 127.0.0.1. */
export interface HealthMember extends LaunchedMember {
  readonly httpPort: number;
  readonly dnsPort: number;
  readonly sentinelPort: number;
  /** The listeners of the option `tls`. */
  readonly secure: { readonly url: string; readonly sentinelPort: number } | undefined;
}

/** A cluster of `quorate-health` processes. */
export interface HealthCluster {
  readonly members: readonly HealthMember[];
  /** The directory with each member's data and `NAME.log`. */
  readonly directory: string;
  /** Waits until a running member names a running leader, and returns that leader. */
  leader(): Promise<HealthMember>;
  /** Kills all members and removes the directory. */
  close(): Promise<void>;
}

/** Starts a cluster with the members n1, n2 and so on, and waits until all are healthy. */
export async function startHealthCluster(options: HealthClusterOptions = {}): Promise<HealthCluster> {
  const { tls } = options;
  const flags = [...(tls ? tlsFlags(tls) : []), ...(options.flags ?? [])];
  const cluster = await createCluster(serviceProgram('health', tls && ['https', 'rediss']), { ...options, flags });
  await cluster.serve();
  const members = cluster.members.map((member): HealthMember => {
    const { clientPort: httpPort, otherClientUrls = [] } = member.plan;
    const [dnsPort = 0, sentinelPort = 0, https, rediss = 0] = otherClientUrls.map((url) => Number(new URL(url).port));
    const secure = tls && { url: `https://127.0.0.1:${https}`, sentinelPort: rediss };
    return Object.assign(member, { httpPort, dnsPort, sentinelPort, secure });
  });
  const leader = async () => members[await cluster.leader()] as HealthMember;
  return { members, directory: cluster.directory, leader, close: () => cluster.close() };
}

function tlsFlags({ certFile, keyFile, trustedCaFile }: IssuedFiles): string[] {
  return ['--cert-file', certFile, '--key-file', keyFile, '--trusted-ca-file', trustedCaFile];
}
