import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { createCluster } from '../processes/launcher.ts';
import { launchOf } from '../processes/member-cluster.ts';
import type { SystemUnderTest } from '../../report/result/cell.ts';
import { fetchMetrics } from './fetch-metrics.ts';
import { byLabel, sumOf } from './metrics-page.ts';
import type { MetricLine } from './metrics-page.ts';
import { processCpuSeconds } from './process-cpu.ts';
import { startingAt } from './running-cluster.ts';
import type { Leadership, MemberCounters, RunningCluster } from './running-cluster.ts';

/**
 * Returns the path of a service's executable. The package names are spelled out so that tools that bundle packages can find them.
 */
export function memberProgram(service: 'kv' | 'lock' = 'kv'): string {
  const manifests = { kv: '@quorate/kv/package.json', lock: '@quorate/lock/package.json' };
  const manifest = createRequire(import.meta.url).resolve(manifests[service]);
  return join(dirname(manifest), 'bin', `quorate-${service}.mjs`);
}

/** A Quorate cluster to start. */
export interface ClusterOptions {
  readonly system: Pick<SystemUnderTest, 'protocol' | 'transport' | 'storage' | 'members' | 'service' | 'door'>;
  /** An executable that takes the flags of `quorate-kv`, or those of `quorate-lock` if `system.service` is `lock`. */
  readonly program: string;
  /** The parent directory for the members' data. */
  readonly directory: string;
  /** Default: the program's own timers. */
  readonly timing?: MemberTiming;
  /** Further flags for every member. Default: none. */
  readonly flags?: readonly string[];
}

/** The timers of a member. */
export interface MemberTiming {
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
}

/** Returns the flags that set a member's timers. */
export function timingFlags({ electionTimeoutMs, heartbeatMs }: MemberTiming): string[] {
  return [`--election-timeout=${electionTimeoutMs}`, `--heartbeat-interval=${heartbeatMs}`];
}

/**
 * Starts a Quorate cluster and waits until all members are healthy. Otherwise rejects with the end of the failing member's log.
 */
export async function startQuorate({ system, program, directory, timing, flags = [] }: ClusterOptions): Promise<RunningCluster> {
  const { protocol, transport, storage, members: size, service = 'kv' } = system;
  const extraFlags = [...(timing === undefined ? [] : timingFlags(timing)), ...flags];
  const kind = { protocol, transport, storage, service, native: true } as const;
  const cluster = await createCluster(...launchOf({ program, size, ...kind, parent: directory, extraFlags }));
  await cluster.serve();
  const { members } = cluster;
  const nativeEndpoints = members.map(({ plan }) => `tcp://127.0.0.1:${plan.nativePort}`);
  const endpoints = system.door === 'native' ? nativeEndpoints : members.map(({ url }) => url);
  return {
    endpoints,
    nativeEndpoints,
    leaderFirst: async () => startingAt(endpoints, await cluster.leader()),
    counters: () =>
      Promise.all(
        members.map(async ({ name, url, process: { pid } }) => countersOf({ name, pid, lines: await fetchMetrics(url) })),
      ),
    pids: () => members.map((member) => member.process.pid),
    close: () => cluster.close(),
  };
}

/** The metrics of one member. */
export interface MemberPage {
  readonly name: string;
  readonly pid: number;
  readonly lines: readonly MetricLine[];
}

/** Reads a member's counters from its metrics. */
export function countersOf({ name, pid, lines }: MemberPage): MemberCounters {
  return {
    name,
    leads: sumOf(lines, 'quorate_is_leader') === 1,
    cpuSeconds: sumOf(lines, 'process_cpu_seconds_total') ?? processCpuSeconds(pid) ?? Number.NaN,
    messagesByKind: byLabel(lines, 'quorate_messages_sent_total', 'kind'),
    bytes: sumOf(lines, 'quorate_member_bytes_out_total'),
    syncs: sumOf(lines, 'quorate_journal_syncs_total'),
  };
}

/** Finds the leader and the times of its election in the members' metrics. Returns undefined if there is no leader. */
export function leadershipOf(pages: readonly MemberPage[], clockOffsetMs = 0): Leadership | undefined {
  const leading = pages.find(({ lines }) => sumOf(lines, 'quorate_is_leader') === 1);
  if (leading === undefined) return undefined;
  const stages = byLabel(leading.lines, 'quorate_leadership_timestamp_seconds', 'stage') ?? {};
  const ms = (stage: string): number | undefined =>
    stages[stage] === undefined ? undefined : stages[stage] * 1000 - clockOffsetMs;
  return { leader: leading.name, suspectedAtMs: ms('suspected'), electedAtMs: ms('elected'), readyAtMs: ms('ready') };
}
