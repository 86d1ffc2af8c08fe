import { cpuShares, readCpu } from '../../../measure/cpu-shares.ts';
import type { BenchRun } from '../../../measure/bench-run.ts';
import { attempt } from '../../../measure/record-failure.ts';
import type { Slice } from '../../../report/result/scorecard.ts';
import { buildGo } from '../go-build.ts';
import { startJsonProcess } from '../json-process.ts';
import { cpuClock } from './cpu-clock.ts';
import { freshRounds } from './fresh-rounds.ts';
import type { FreshCluster, Measured } from './fresh-rounds.ts';
import type { StageContext } from './run-stage.ts';
import { officialGoVersion, officialLoads } from './stages.ts';

/** The client's calls have no deadline, so this ends the wait for a cluster that hangs. */
const loadWithinMs = 300_000;

type Reply = Pick<Slice, 'operations' | 'lost' | 'seconds' | 'slowestMs'>;

/**
 * Runs the loads of etcd's official Go client on fresh clusters. A client that cannot be built makes the run fail only if the part was
 * named, because `--all` needs neither Go nor a network otherwise.
 */
export async function officialStage(
  context: StageContext,
  { rounds, isNamed }: { readonly rounds: number; readonly isNamed: boolean },
): Promise<void> {
  const { run } = context;
  run.progress.note('building etcd’s official client: a minute or two the first time, then from the cache of Go');
  const wasIncomplete = run.incomplete;
  let program = '';
  if (await attempt(run, 'official', async () => (program = await buildGo(run, 'official-client', officialGoVersion))))
    await attempt(run, 'official', () => freshRounds(context, 'official', rounds, (fresh) => measure(fresh, program, run)));
  else {
    run.progress.skip(2 * rounds);
    if (!isNamed) run.incomplete = wasIncomplete;
  }
}

async function measure({ product, cluster, own }: FreshCluster, program: string, { settings }: BenchRun): Promise<Measured> {
  const client = await own(() => startJsonProcess('etcd’s official client', [program, ...cluster.endpoints]));
  // The reply to an empty load shows that all connections are open.
  await client.ask({ callers: 1, puts: 0 }, loadWithinMs);
  const [members, load] = [cpuClock(cluster.pids()), cpuClock([client.pid])];
  const before = readCpu([], members() + load());
  const slices: Record<string, Slice> = {};
  for (const { callers, puts, sides } of officialLoads) {
    const [membersBefore, loadBefore] = [members(), load()];
    const reply = (await client.ask({ callers, puts: settings.quick ? puts / 10 : puts }, loadWithinMs)) as Reply;
    const cpu = { memberCpuSeconds: members() - membersBefore, lateCpuSeconds: 0, loadCpuSeconds: load() - loadBefore };
    slices[sides[product]] = { ...reply, ...cpu };
  }
  return { slices, shares: cpuShares(before, readCpu([], members() + load())) };
}
