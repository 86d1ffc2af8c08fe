import type { Own } from '../../../measure/child-processes.ts';
import type { CpuShares } from '../../../measure/cpu-shares.ts';
import { shuffled } from '../../../measure/shuffle.ts';
import type { Slice } from '../../../report/result/scorecard.ts';
import type { RunningCluster } from '../../../systems/cluster/running-cluster.ts';
import type { StageContext } from './run-stage.ts';
import { startProduct } from './start-product.ts';

/** A cluster that has had no load yet. `title` names it in the report. */
export interface FreshCluster {
  readonly product: 'quorate' | 'etcd';
  readonly title: string;
  readonly cluster: RunningCluster;
  readonly own: Own;
}

/** What was measured on one cluster. The slices are keyed by their side. */
export interface Measured {
  readonly slices: Readonly<Record<string, Slice>>;
  readonly shares: CpuShares;
}

/** Measures a fresh cluster of Quorate and one of etcd in each round, one after the other in random order. */
export async function freshRounds(
  context: StageContext,
  part: string,
  rounds: number,
  measure: (fresh: FreshCluster) => Promise<Measured>,
): Promise<void> {
  const { run, card } = context;
  for (let round = 0; round < rounds; round++) {
    const found: [string, Slice][] = [];
    for (const product of shuffled(['quorate', 'etcd'] as const, context.random)) {
      const title = `${part}, ${product}, round ${round + 1}`;
      const startMs = performance.now();
      run.progress.begin(title);
      const { slices, shares } = await run.children.scope(async (own) =>
        measure({ product, title, own, cluster: await own(() => startProduct(product, context)) }),
      );
      card.stages.push({ name: title, seconds: (performance.now() - startMs) / 1000, ...shares });
      found.push(...Object.entries(slices));
      run.progress.done();
    }
    // Ratios pair the slices by their position, so only complete rounds count.
    for (const [side, slice] of found) (card.slices[side] ??= []).push({ start: round, ...slice });
  }
}
