import { setTimeout as pause } from 'node:timers/promises';
import { cpuShares, readCpu } from '../../../measure/cpu-shares.ts';
import type { RunningCluster } from '../../../systems/cluster/running-cluster.ts';
import { startEtcdctl } from '../../../systems/processes/etcdctl.ts';
import type { RunningEtcdctl } from '../../../systems/processes/etcdctl.ts';
import type { Slice, StageRecord } from '../../../report/result/scorecard.ts';
import { readCheckPerf } from '../check-perf.ts';
import { cpuClock } from './cpu-clock.ts';
import { freshRounds } from './fresh-rounds.ts';
import type { StageContext } from './run-stage.ts';
import { checkPerfSides } from './stages.ts';
import { StoreMaintenance } from './store-maintenance.ts';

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
  await freshRounds(context, 'check-perf', rounds, async ({ product, title, cluster, own }) => {
    const tool = await own(() =>
      startEtcdctl(['check', 'perf', '--load=xl'], { endpoints: cluster.endpoints, program: etcdctl }),
    );
    const { slice, errors, shares } = await follow(tool, cluster, context);
    for (const { text, count } of errors)
      context.run.warnings.push({
        code: 'lost-operations',
        cell: undefined,
        text: `${title}: ${count} puts failed with "${text}"`,
      });
    return { slices: { [checkPerfSides[product]]: slice }, shares };
  });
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
  const { putsPerSecond, slowestMs } = readCheckPerf(`${stdout}\n${stderr}`, memberCpuSeconds);
  const errors = [...stdout.matchAll(/FAIL: ERROR\((.*)\) -> (\d+)$/gmu)].map(([, text = '', count]) => ({
    text,
    count: Number(count),
  }));
  const lost = errors.reduce((sum, { count }) => sum + count, 0);
  // Derive the duration from the throughput that etcdctl reports, so that the report shows the same rate.
  const slice = { operations, lost, seconds: operations / putsPerSecond, memberCpuSeconds, lateCpuSeconds: 0, loadCpuSeconds };
  return { slice: { ...slice, ...(slowestMs !== undefined && { slowestMs }) }, errors, shares };
}
