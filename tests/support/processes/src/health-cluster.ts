import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts, startMember, type MemberPlan, type MemberProcess } from '@quorate/bench/processes';
import type { IssuedFiles } from './authority.ts';

/** The options of {@link startHealthCluster}. */
export interface HealthClusterOptions {
  /** Default 3. */
  readonly size?: number;
  /** Default `raft`. */
  readonly protocol?: string;
  /** Further flags for every member. */
  readonly flags?: readonly string[];
  /** Also opens an `https` and a `rediss` port, which ask for client certificates of this authority. Default: no TLS. */
  readonly tls?: IssuedFiles;
}

/** One member of `quorate-health`. Its ports are on 127.0.0.1. */
export interface HealthMember {
  readonly name: string;
  /** The URL of Consul's API. */
  readonly url: string;
  readonly httpPort: number;
  readonly dnsPort: number;
  readonly sentinelPort: number;
  /** The listeners of the option `tls`. */
  readonly secure: { readonly url: string; readonly sentinelPort: number } | undefined;
  readonly process: MemberProcess;
  /** Sends a signal, and waits until the process has exited. */
  end(signal: NodeJS.Signals): Promise<string>;
  /** Starts a member that has exited, and waits until it is healthy. */
  restart(): Promise<void>;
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

const program = fileURLToPath(new URL('../../../../apps/health/bin/quorate-health.mjs', import.meta.url));
const timeoutMs = 60_000;

/** Starts a cluster with the members n1, n2 and so on, and waits until all are healthy. */
export async function startHealthCluster(options: HealthClusterOptions = {}): Promise<HealthCluster> {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-health-'));
  const ports = await freePorts((options.tls ? 6 : 4) * (options.size ?? 3));
  const port = (): number => ports.shift() ?? 0;
  const plans = Array.from({ length: options.size ?? 3 }, (_, i): MemberPlan => {
    const name = `n${i + 1}`;
    const unused = { nativePort: undefined, zooKeeperPort: undefined };
    return { name, clientPort: port(), peerPort: port(), directory: join(directory, name), ...unused };
  });
  const members = plans.map((plan): HealthMember => {
    const [url, dnsPort, sentinelPort] = [`http://127.0.0.1:${plan.clientPort}`, port(), port()];
    const secure = options.tls && { url: `https://127.0.0.1:${port()}`, sentinelPort: port() };
    const secureUrls = secure ? [secure.url, `rediss://127.0.0.1:${secure.sentinelPort}`] : [];
    const own = { ...plan, otherClientUrls: [`dns://127.0.0.1:${dnsPort}`, `redis://127.0.0.1:${sentinelPort}`, ...secureUrls] };
    const extraFlags = [...(options.tls ? tlsFlags(options.tls) : []), ...(options.flags ?? [])];
    const settings = {
      program,
      members: plans,
      protocol: options.protocol ?? 'raft',
      transport: 'tcp',
      storage: 'file',
      extraFlags,
    };
    let process = startMember(settings, own);
    return {
      name: plan.name,
      url,
      httpPort: plan.clientPort,
      dnsPort,
      sentinelPort,
      secure,
      get process() {
        return process;
      },
      end: (signal) => (process.kill(signal), process.ended),
      restart: () => (process = startMember(settings, own)).untilHealthy(timeoutMs),
    };
  });
  const close = async (): Promise<void> => {
    await Promise.all(members.map((member) => member.end('SIGKILL')));
    rmSync(directory, { recursive: true, force: true });
  };
  await Promise.all(members.map(({ process }) => process.untilHealthy(timeoutMs))).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  return { members, directory, leader: () => findLeader(members), close };
}

function tlsFlags({ certFile, keyFile, trustedCaFile }: IssuedFiles): string[] {
  return ['--cert-file', certFile, '--key-file', keyFile, '--trusted-ca-file', trustedCaFile];
}

/** Asks `/metrics`, which needs no token. */
async function findLeader(members: readonly HealthMember[]): Promise<HealthMember> {
  for (const deadlineMs = performance.now() + timeoutMs; performance.now() < deadlineMs;) {
    for (const member of members) {
      const metrics = await fetch(`${member.url}/metrics`, { signal: AbortSignal.timeout(1000) }).then(
        (response) => response.text(),
        () => '',
      );
      if (/^quorate_is_leader 1$/mu.test(metrics)) return member;
    }
    await new Promise((resolve) => setTimeout(resolve, 25));
  }
  throw new Error(`no member became the leader within ${timeoutMs} ms`);
}
