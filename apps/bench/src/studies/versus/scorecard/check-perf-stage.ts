import { setTimeout as pause } from 'node:timers/promises';
import { cpuShares, readCpu } from '../../../measure/cpu-shares.ts';
import type { RunningCluster } from '../../../systems/cluster/running-cluster.ts';
import { startEtcdctl } from '../../../systems/processes/etcdctl.ts';
import type { RunningEtcdctl } from '../../../systems/processes/etcdctl.ts';
import type { Slice, StageRecord } from '../../../report/result/scorecard.ts';
import { readCheckPerf } from '../check-perf.ts';
import { cpuClock } from './cpu-clock.ts';
import type { StageContext } from './run-stage.ts';
import { checkPerfSides } from './stages.ts';
import { startProduct } from './start-product.ts';
import { StoreMaintenance } from './store-maintenance.ts';
import { shuffled } from '../../../measure/shuffle.ts';

/** When CPU time is read. etcdctl writes for 60 s and then deletes its keys, which must not count towards the puts. */
const countedMs = 59_500;

interface Checked {
  readonly slice: Slice;
  readonly errors: readonly { readonly text: string; readonly count: number }[];
  readonly shares: Pick<StageRecord, 'foreignCpuShare' | 'stealShare'>;
}

/** Runs `etcdctl check perf --load=xl` on fresh Quorate and etcd clusters, in random order within each round. */
export async function checkPerfStage(
  context: StageContext,
  { etcdctl, rounds }: { readonly etcdctl: string; readonly rounds: number },
): Promise<void> {
  const { run, card } = context;
  for (let round = 0; round < rounds; round++) {
    const found = new Map<string, Slice>();
    for (const name of shuffled(['quorate', 'etcd'] as const, context.random)) {
      const title = `check-perf, ${name}, round ${round + 1}`;
      const startMs = performance.now();
      run.progress.begin(title);
      const { slice, errors, shares } = await run.children.scope(async (own) => {
        const cluster = await own(() => startProduct(name, context));
        const target = { endpoints: cluster.endpoints, program: etcdctl };
        return follow(await own(() => startEtcdctl(['check', 'perf', '--load=xl'], target)), cluster, context);
      });
      for (const { text, count } of errors)
        run.warnings.push({ code: 'lost-operations', cell: undefined, text: `${title}: ${count} puts failed with "${text}"` });
      card.stages.push({ name: title, seconds: (performance.now() - startMs) / 1000, ...shares });
      found.set(checkPerfSides[name], { start: round, ...slice });
      run.progress.done();
    }
    // Ratios pair the slices by their position, so only complete rounds count.
    for (const [side, slice] of found) (card.slices[side] ??= []).push(slice);
  }
}

async function follow(tool: RunningEtcdctl, cluster: RunningCluster, { sizes }: StageContext): Promise<Checked> {
  const [members, load] = [cpuClock(cluster.pids()), cpuClock([tool.pid])];
  const membersBefore = members();
  const before = readCpu([], membersBefore);
  const early = await Promise.race([tool.result, pause(countedMs, undefined, { ref: false })]);
  if (early !== undefined)
    throw new Error(`etcdctl check perf ended early: ${`${early.stdout}\n${early.stderr}`.trim().slice(-500)}`);
  const store = new StoreMaintenance(cluster.endpoints[0] ?? '', sizes);
  // Each put creates one revision, and an empty store is at revision 1.
  const operations = (await store.revision().finally(() => store.close())) - 1;
  const [membersAfter, loadCpuSeconds] = [members(), load()];
  const shares = cpuShares(before, readCpu([], membersAfter + loadCpuSeconds));
  const { stdout, stderr } = await tool.result;
  const memberCpuSeconds = membersAfter - membersBefore;
  const { putsPerSecond } = readCheckPerf(`${stdout}\n${stderr}`, memberCpuSeconds);
  const errors = [...stdout.matchAll(/FAIL: ERROR\((.*)\) -> (\d+)$/gmu)].map(([, text = '', count]) => ({
    text,
    count: Number(count),
  }));
  const lost = errors.reduce((sum, { count }) => sum + count, 0);
  // Derive the duration from the throughput that etcdctl reports, so that the report shows the same rate.
  return {
    slice: { operations, lost, seconds: operations / putsPerSecond, memberCpuSeconds, lateCpuSeconds: 0, loadCpuSeconds },
    errors,
    shares,
  };
}
