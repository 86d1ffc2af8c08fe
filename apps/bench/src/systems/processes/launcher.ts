import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { removeTemporary } from '@quorate/storage-file';
import { freePorts } from './free-ports.ts';
import { type ClusterPlan, memberFlags, type MemberPlan, type MemberProcess, spawnMember } from './member-process.ts';

/** What the launcher needs to know about a service. */
export interface ServiceProgram {
  readonly program: string;
  /** The client listeners besides HTTP: `native`, or a URL scheme such as `zk` or `dns`. Default: none. */
  readonly listeners?: readonly string[];
  /** Flags that every member gets. Default: none. */
  readonly flags?: readonly string[];
  /** Returns the whole command line, for a program that lacks Quorate's flags. */
  readonly command?: (cluster: ClusterPlan, member: MemberPlan) => readonly string[];
}

/** Settings for all starts of a cluster's members, or for one start. The flags of both are joined. */
export interface StartOptions extends Partial<ClusterPlan> {
  readonly flags?: readonly string[];
  /** Flags for Node itself, such as `--max-old-space-size=64`. */
  readonly nodeFlags?: readonly string[];
  /** The path of Node. Default: the running one. */
  readonly node?: string | undefined;
}

/** Options of {@link createCluster}. Default: three members with Raft, TCP and file storage. */
export interface LaunchOptions extends Omit<StartOptions, 'program' | 'members' | 'extraFlags'> {
  readonly size?: number;
  /** Returns further flags for the member at a position, from 0. */
  readonly flagsOf?: (position: number) => readonly string[];
  /** The directory in which the cluster's directory is created. Default: the system's temporary directory. */
  readonly parent?: string;
  /** What follows a member's name in the name of its data directory. Default: nothing. */
  readonly directorySuffix?: string;
}

/** A member with fixed ports and a fixed data directory, which can be started any number of times. */
export interface LaunchedMember {
  readonly plan: MemberPlan;
  readonly name: string;
  /** The URL of the HTTP listener. */
  readonly url: string;
  readonly peerUrl: string;
  /** The latest process. Throws if the member was never started. */
  readonly process: MemberProcess;
  /** Returns the flags of a start, which subcommands such as `restore` take too. */
  flags(options?: StartOptions): string[];
  /** Starts a process without waiting for it. */
  start(options?: StartOptions): MemberProcess;
  /** Starts a process, and waits until it is healthy. */
  serve(options?: StartOptions): Promise<void>;
  /** Kills the process if it is running, and serves with these further flags. */
  restart(flags?: readonly string[]): Promise<void>;
  /** Sends a signal, and resolves with the exit code or signal. */
  end(signal: NodeJS.Signals): Promise<string>;
}

/** The members n1, n2 and so on, on free loopback ports. */
export interface LaunchedCluster {
  /** The plan of the initial members. */
  readonly plan: ClusterPlan;
  /** The temporary directory with each member's data and `NAME.log`. */
  readonly directory: string;
  readonly members: readonly LaunchedMember[];
  /** Starts all members, and waits until they are healthy. Closes the cluster if that fails. */
  serve(options?: StartOptions): Promise<void>;
  /** Plans one more member, without starting it or telling the others. */
  add(flags?: readonly string[]): Promise<LaunchedMember>;
  /** Serves with one more member, once `announce` has made it known to the cluster. */
  join(
    announce: (member: { readonly name: string; readonly peerUrls: readonly string[] }) => Promise<unknown>,
  ): Promise<LaunchedMember>;
  /** Waits until a member's metrics say that it leads, and returns its position. */
  leader(): Promise<number>;
  /** Ends all members with `signal` (default SIGKILL; others get 5 s), and removes the directory unless `keep` is true. */
  close(options?: { readonly signal?: NodeJS.Signals; readonly keep?: boolean }): Promise<void>;
}

/** How long a member may take to become healthy, and a cluster to elect a leader. */
export const healthyWithinMs = 60_000;
const stopWithinMs = 5_000;

/** Chooses the ports and directories of a cluster. No member is started yet. */
export async function createCluster(service: ServiceProgram, options: LaunchOptions = {}): Promise<LaunchedCluster> {
  const directory = await mkdtemp(join(options.parent ?? tmpdir(), 'quorate-cluster-'));
  const plan = await planCluster(directory, service, options);
  const launch = (own: MemberPlan, known: readonly MemberPlan[], flags: readonly string[] = []): LaunchedMember => {
    const extraFlags = [...plan.extraFlags, ...(options.flagsOf?.(known.indexOf(own)) ?? []), ...flags];
    return launchedMember(service, { ...plan, members: known, extraFlags }, own, options);
  };
  const members = plan.members.map((own) => launch(own, plan.members));
  const endAll = (signal: NodeJS.Signals) => Promise.all(members.map((member) => member.end(signal)));
  const cluster: LaunchedCluster = {
    plan,
    directory,
    members,
    async serve(settings) {
      await Promise.all(members.map((member) => member.serve(settings))).catch(async (error: unknown) => {
        await cluster.close();
        throw error;
      });
    },
    async add(flags) {
      const own = await planMember(directory, members.length, service, options);
      const member = launch(own, [...members.map((other) => other.plan), own], flags);
      members.push(member);
      return member;
    },
    async join(announce) {
      const member = await cluster.add(['--initial-cluster-state', 'existing']);
      await announce({ name: member.name, peerUrls: [member.peerUrl] });
      await member.serve();
      return member;
    },
    leader: () => findLeader(members),
    async close({ signal = 'SIGKILL', keep = false } = {}) {
      const timer = setTimeout(() => void endAll('SIGKILL'), stopWithinMs);
      await endAll(signal);
      clearTimeout(timer);
      if (!keep) await removeTemporary(directory);
    },
  };
  return cluster;
}

/** Chooses the members' names, ports and data directories. */
export async function planCluster(directory: string, service: ServiceProgram, options: LaunchOptions): Promise<ClusterPlan> {
  const { size = 3, protocol = 'raft', transport = 'tcp', storage = 'file', flags = [] } = options;
  const members = await Promise.all(Array.from({ length: size }, (_, i) => planMember(directory, i, service, options)));
  return { program: service.program, members, protocol, transport, storage, extraFlags: [...(service.flags ?? []), ...flags] };
}

async function planMember(
  directory: string,
  position: number,
  { listeners = [] }: ServiceProgram,
  { directorySuffix = '' }: LaunchOptions,
): Promise<MemberPlan> {
  const name = `n${position + 1}`;
  const [clientPort = 0, peerPort = 0, ...ports] = await freePorts(2 + listeners.length);
  const { native, zk, ...others } = Object.fromEntries(listeners.map((listener, i) => [listener, ports[i]]));
  return {
    name,
    clientPort,
    peerPort,
    nativePort: native,
    zooKeeperPort: zk,
    otherClientUrls: Object.entries(others).map(([scheme, port]) => `${scheme}://127.0.0.1:${port}`),
    directory: join(directory, name + directorySuffix),
  };
}

function launchedMember(
  service: ServiceProgram,
  cluster: ClusterPlan,
  plan: MemberPlan,
  { node = process.execPath, nodeFlags = [] }: LaunchOptions,
): LaunchedMember {
  let latest: MemberProcess | undefined;
  const member: LaunchedMember = {
    plan,
    name: plan.name,
    url: `http://127.0.0.1:${plan.clientPort}`,
    peerUrl: `tcp://127.0.0.1:${plan.peerPort}`,
    get process() {
      if (latest === undefined) throw new Error(`${plan.name} was never started`);
      return latest;
    },
    flags: (options = {}) => [...memberFlags({ ...cluster, ...options }, plan), ...(options.flags ?? [])],
    start(options = {}) {
      const head = [options.node ?? node, ...nodeFlags, ...(options.nodeFlags ?? []), options.program ?? cluster.program];
      latest = spawnMember(service.command?.(cluster, plan) ?? [...head, ...member.flags(options)], plan);
      return latest;
    },
    serve: (options) => member.start(options).untilHealthy(healthyWithinMs),
    async restart(flags = []) {
      if (latest?.hasEnded() === false) await member.end('SIGKILL');
      await member.serve({ flags });
    },
    end(signal) {
      latest?.kill(signal);
      return latest?.ended ?? Promise.resolve('never started');
    },
  };
  return member;
}

/** Asks `/metrics`, which needs no login. */
async function findLeader(members: readonly LaunchedMember[]): Promise<number> {
  const metricsOf = async ({ url }: LaunchedMember) =>
    (await fetch(`${url}/metrics`, { signal: AbortSignal.timeout(1000) })).text();
  for (const deadlineMs = performance.now() + healthyWithinMs; performance.now() < deadlineMs; await pause(25))
    for (const [position, member] of members.entries())
      if (/^quorate_is_leader 1$/mu.test(await metricsOf(member).catch(() => ''))) return position;
  throw new Error(`no member became the leader within ${healthyWithinMs} ms`);
}
