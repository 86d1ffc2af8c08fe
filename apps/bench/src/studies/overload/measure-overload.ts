import { setTimeout as sleep } from 'node:timers/promises';
import type { LoadGenerator } from '../../measure/load/load-generator.ts';
import type { LoadMeasurement } from '../../measure/load/load-plan.ts';
import type { ChildProcesses } from '../../measure/child-processes.ts';
import type { MemberCluster } from '../../systems/processes/member-cluster.ts';
import type { OverloadRound } from '../../report/result/overload.ts';
import { compactHistory } from './compact-history.ts';
import { saturatingLoop, runLoad, rateOf } from './run-load.ts';
import { memoryRatio, trackMemory } from './memory-track.ts';
import type { MemoryTrack } from './memory-track.ts';
import { readMembers } from './overload-reading.ts';
import { measureRecovery } from './recovery.ts';
import type { Pair } from './recovery.ts';
import { settledMemory } from './settled-memory.ts';

/** One overload experiment: the kind of request, the multiple of the capacity, and the duration. */
export interface OverloadOptions {
  readonly protocol: string;
  readonly request: string;
  readonly factor: number;
  readonly seconds: number;
  /** True to kill the leader. It is not restarted, so this must be the cluster's last load. */
  readonly killLeader: boolean;
}

type Saturation = Pick<OverloadOptions, 'request' | 'seconds'>;

const restMs = 5000;
/** The number of warm-up loads after which the control cluster's code is JIT-compiled. */
const twinLoads = 3;

/**
 * Warms up both clusters. A freshly started cluster is slower and its memory still grows, which would distort the comparisons.
 */
export async function warmUpPair({ cluster, twin }: Pair, options: Saturation, children: ChildProcesses): Promise<void> {
  for (let left = twinLoads; left > 0; left--) await saturate(twin, options, children);
  await settledMemory(async () => {
    await saturate(cluster, options, children);
    return (await readMembers(cluster.endpoints)).memory;
  });
}

/** Measures a cluster's capacity, loads it beyond that, and then measures its recovery against the control cluster. */
export async function measureOverload(pair: Pair, options: OverloadOptions, children: ChildProcesses): Promise<OverloadRound> {
  const { protocol, request, factor, seconds, killLeader } = options;
  const { cluster, twin } = pair;
  // Load the control cluster too, so that both are equally warm.
  await saturate(twin, options, children);
  const baseline = await saturate(cluster, options, children);
  const bearable = rateOf(baseline.measured);
  const ratePerSecond = Math.max(1, bearable * factor);
  const chosen = `${factor} times the capacity`;
  const open = { request, loop: { kind: 'open', ratePerSecond, arrivals: 'uniform', chosen }, children } as const;
  const since = await compactAndCount(cluster);
  const found = await runLoad(cluster, open, (load) => overloaded(cluster, { seconds, killLeader, since }, load));
  const killed = [found.killed, killLeader ? await killLeaderOf(twin) : -1] as const;
  const recovery = await measureRecovery(pair, { request, children }, { fromMs: found.endedMs + restMs, killed });
  const { measured, refused, failed, memory, leaderLost } = found;
  return {
    protocol,
    request,
    factor,
    leaderKilled: killLeader,
    bearable,
    ...recovery,
    offered: (measured.intended - measured.dropped) / measured.seconds,
    committed: rateOf(measured),
    refused: refused / measured.seconds,
    failed: failed / measured.seconds,
    memoryRatio: memoryRatio(baseline.memory, memory),
    leaderLost,
  };
}

/** Compacts the store, and returns the number of commands applied so far. */
async function compactAndCount(cluster: MemberCluster): Promise<number> {
  await compactHistory(cluster.connections);
  return (await readMembers(cluster.endpoints)).applied;
}

interface Tracked {
  readonly measured: LoadMeasurement;
  readonly memory: MemoryTrack;
}

/** Loads a cluster to its capacity, always from the same amount of history. */
async function saturate(cluster: MemberCluster, { request, seconds }: Saturation, children: ChildProcesses): Promise<Tracked> {
  const since = await compactAndCount(cluster);
  return runLoad(cluster, { request, loop: saturatingLoop(request), children }, async (load) => {
    const measuring = load.ask('measure', { seconds });
    const [measured, memory] = await Promise.all([measuring, trackMemory(cluster.endpoints, since, measuring)]);
    return { measured, memory };
  });
}

async function killLeaderOf(cluster: MemberCluster): Promise<number> {
  const position = await cluster.leaderPlace();
  await cluster.end(position, 'SIGKILL');
  return position;
}

interface Overloaded extends Tracked {
  readonly killed: number;
  readonly endedMs: number;
  readonly refused: number;
  readonly failed: number;
  readonly leaderLost: boolean;
}

async function overloaded(
  cluster: MemberCluster,
  { seconds, killLeader, since }: { readonly seconds: number; readonly killLeader: boolean; readonly since: number },
  load: LoadGenerator,
): Promise<Overloaded> {
  const killed = killLeader ? await cluster.leaderPlace() : -1;
  const endpoints = cluster.endpoints.filter((_, position) => position !== killed);
  const measure = async (): Promise<Omit<Overloaded, 'killed' | 'memory'>> => {
    if (killLeader) {
      await cluster.end(killed, 'SIGKILL');
      await sleep(restMs);
    }
    const before = await readMembers(endpoints);
    const measured = await load.ask('measure', { seconds });
    const after = await readMembers(endpoints);
    return {
      measured,
      endedMs: performance.now(),
      refused: after.refused - before.refused,
      failed: after.failed - before.failed,
      leaderLost: after.tenure !== before.tenure,
    };
  };
  // The load continues during the election, so memory is tracked from the start.
  const measuring = measure();
  const [found, memory] = await Promise.all([measuring, trackMemory(endpoints, since, measuring)]);
  return { ...found, killed, memory };
}
