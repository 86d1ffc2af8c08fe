import type { MemberCluster } from '../../systems/processes/member-cluster.ts';
import { compactHistory } from './compact-history.ts';
import { saturatingLoop, runLoad, rateOf } from './run-load.ts';
import type { Load } from './run-load.ts';

/** The cluster to overload, and an identical control cluster (`twin`) that idles meanwhile. */
export interface Pair {
  readonly cluster: MemberCluster;
  readonly twin: MemberCluster;
}

/** The commits per second of the overloaded cluster and of the control cluster, after the overload. */
export interface Recovery {
  readonly recovered: number;
  readonly twin: number;
}

const measuredSeconds = 5;

/**
 * Measures the throughput of both clusters from `fromMs` on, under the same sustainable load. They are measured simultaneously,
 * because other activity on the machine and the disk can change a rate by half or more from one second to the next. `killed`
 * holds the position of each cluster's killed member, or -1.
 */
export async function measureRecovery(
  { cluster, twin }: Pair,
  load: Omit<Load, 'loop' | 'killed'>,
  { fromMs, killed }: { readonly fromMs: number; readonly killed: readonly [number, number] },
): Promise<Recovery> {
  const rate = async (one: MemberCluster, position: number): Promise<number> => {
    await compactHistory(one.connections);
    return runLoad(one, { ...load, loop: saturatingLoop(load.request), killed: position }, async (generator) => {
      await new Promise((resolve) => setTimeout(resolve, Math.max(0, fromMs - performance.now())));
      return rateOf(await generator.ask('measure', { seconds: measuredSeconds }));
    });
  };
  const [recovered, other] = await Promise.all([rate(cluster, killed[0]), rate(twin, killed[1])]);
  return { recovered, twin: other };
}
