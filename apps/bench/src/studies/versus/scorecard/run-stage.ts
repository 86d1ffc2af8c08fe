import { at } from '@quorate/interface';
import { syncTimes } from '../../../measure/calibrate/sync-times.ts';
import { LoadGenerator } from '../../../measure/load/load-generator.ts';
import type { BenchRun } from '../../../measure/bench-run.ts';
import type { Own } from '../../../measure/child-processes.ts';
import { runRounds } from '../../../measure/run-rounds.ts';
import type { OpenSide } from '../../../measure/run-rounds.ts';
import { shuffled } from '../../../measure/shuffle.ts';
import type { Scorecard, Slice, StageRecord } from '../../../report/result/scorecard.ts';
import type { SliceSizes } from '../../../measure/slices/slice-plan.ts';
import type { Random } from '../../../measure/statistics/random.ts';
import type { RunningCluster } from '../../../systems/cluster/running-cluster.ts';
import { cpuClock } from './cpu-clock.ts';
import { floorSide, warmUpOperations } from './stages.ts';
import type { ClusterName, Side, Stage } from './stages.ts';
import { startProduct } from './start-product.ts';
import type { ProductOptions } from './start-product.ts';
import { StoreMaintenance } from './store-maintenance.ts';
import { untilIdle } from './until-idle.ts';

/** The context that all stages of a run share. */
export interface StageContext extends ProductOptions {
  readonly run: BenchRun;
  readonly card: Scorecard;
  readonly sizes: SliceSizes;
  readonly random: Random;
  readonly roundTripMs: number;
}

/** Quorate's store writes a snapshot after about three times as many puts as it has keys. */
const passesPerSnapshot = 3;
const warmUpSliceMs = 2000;
const maxWarmUpSlices = 60;

interface Cluster {
  readonly name: ClusterName;
  readonly running: RunningCluster;
  /** The endpoints at the start, with the leader's first. */
  readonly endpoints: readonly string[];
  /** Undefined for clusters without a revision history: the lock service and ZooKeeper. */
  readonly maintenance: StoreMaintenance | undefined;
}

/** A side with its running cluster and load process. */
interface Runner {
  readonly side: Side;
  readonly cluster: Cluster;
  readonly generator: LoadGenerator;
}

/** Runs one start of a stage, with its clusters and one load process per side, and adds the slices of its rounds to the scorecard. */
export async function runStage(stage: Stage, shared: StageContext, start: number): Promise<void> {
  const context =
    stage.keyShare === 0 ? shared : { ...shared, sizes: { ...shared.sizes, keys: shared.sizes.keys * stage.keyShare } };
  const { run, card, random } = context;
  const startMs = performance.now();
  // Randomize the order, because the cluster that warms up first has been idle for longest when the rounds begin.
  const names = shuffled([...new Set(stage.sides.map(({ cluster }) => cluster))], random);
  const clusters: Cluster[] = [];
  const sides = names
    .flatMap((name) => stage.sides.filter(({ cluster }) => cluster === name))
    .map((side, position) => ({
      name: side.name,
      async open(own: Own) {
        // Sides share clusters, so the first side starts them all.
        if (position === 0) {
          for (const name of names) clusters.push(await startOne(name, context, own));
          if (stage.keyShare > 0) await Promise.all(clusters.map((cluster) => fill(cluster, start)));
        }
        const cluster = at(clusters, names.indexOf(side.cluster));
        return openSide(stage, { side, cluster, generator: await own(() => new LoadGenerator()) }, position, context);
      },
    }));
  const hasFloor = stage.sides.some(({ load }) => load.kind === 'put' && load.inFlight === 1);
  await runRounds(sides, {
    children: run.children,
    progress: run.progress,
    title: stage.name,
    random,
    rounds: card.rounds,
    starts: card.starts ?? 1,
    onlyStart: start,
    isSimultaneous: stage.isSimultaneous === true,
    onRound(found) {
      for (const [name, slice] of hasFloor ? new Map(found).set(floorSide, floorOf(context)) : found)
        (card.slices[name] ??= []).push({ start, ...slice });
    },
    async onStartEnd(shares) {
      recordStart(card, { name: stage.name, seconds: (performance.now() - startMs) / 1000, ...shares });
      for (const { name, running, endpoints } of clusters) {
        if ((await running.leaderFirst())[0] !== endpoints[0])
          warn(context, `${stage.name}: the cluster ${name} changed its leader`);
      }
    },
  });
}

async function startOne(name: ClusterName, context: StageContext, own: Own): Promise<Cluster> {
  const running = await own(() => startProduct(name, context));
  const endpoints = await running.leaderFirst();
  const url = at(endpoints, 0);
  const maintenance = url.startsWith('http:') ? await own(() => new StoreMaintenance(url, context.sizes)) : undefined;
  return { name, running, endpoints, maintenance };
}

/**
 * Fills a store. Quorate's is filled one to three times, depending on the start; otherwise either all starts or none would
 * include a snapshot.
 */
async function fill({ name, maintenance }: Cluster, start: number): Promise<void> {
  await maintenance?.fill();
  const morePasses = name === 'etcd' ? 0 : start % passesPerSnapshot;
  for (let pass = 0; pass < morePasses; pass++) {
    await maintenance?.fill();
    await maintenance?.compact();
  }
}

async function openSide(stage: Stage, runner: Runner, position: number, context: StageContext): Promise<OpenSide<Slice>> {
  const { settings } = context.run;
  const { side, generator } = runner;
  const { running, endpoints } = runner.cluster;
  const { nativeEndpoints: native = [] } = running;
  await generator.ask('open', {
    load: side.load,
    endpoints,
    nativeEndpoints: endpoints.flatMap((url) => native[running.endpoints.indexOf(url)] ?? []),
    sizes: context.sizes,
    seed: settings.seed + position,
  });
  return {
    async warmUp() {
      // Warm up in several slices, so that the store can be compacted between them.
      if (settings.quick) return void (await runSlice(stage, runner, 600, context));
      let left = warmUpOperations(side.load);
      for (let slice = 0; left > 0 && slice < maxWarmUpSlices; slice++)
        left -= (await runSlice(stage, runner, warmUpSliceMs, context)).operations;
      if (left > 0) warn(context, `${stage.name}: ${side.name} was too slow to complete its warm-up`);
      return undefined;
    },
    measure: () => runSlice(stage, runner, context.card.sliceMs * side.sliceFactor, context),
    pids: () => [...running.pids(), generator.pid],
  };
}

async function runSlice(stage: Stage, { cluster, generator }: Runner, durationMs: number, context: StageContext): Promise<Slice> {
  const members = cpuClock(cluster.running.pids());
  const rest = async (): Promise<number> => {
    if (stage.isSimultaneous === true) return 0;
    const { cpuSeconds, isIdle } = await untilIdle(members);
    if (!isIdle) warn(context, `${stage.name}: the cluster ${cluster.name} was still busy when the next slice began`);
    return cpuSeconds;
  };
  const before = members();
  const counts = await generator.ask('slice', { durationMs });
  const underLoadSeconds = members() - before;
  let lateCpuSeconds = await rest();
  const rested = members();
  // Compaction counts as late work, because shrinking the store may trigger a snapshot.
  if ((await cluster.maintenance?.compactIfDue()) === true) lateCpuSeconds += members() - rested + (await rest());
  return { ...counts, memberCpuSeconds: underLoadSeconds + lateCpuSeconds, lateCpuSeconds };
}

/**
 * Measures the lower bound of a commit's latency: one sync plus one round trip. It runs in every round, because disk speed
 * drifts.
 */
function floorOf({ directory, roundTripMs }: StageContext): Slice {
  const p50Ms = syncTimes(directory, { segment: 'recycled', bytes: 4096, durationMs: 100 }).p50Ms + roundTripMs;
  return { operations: 1, lost: 0, seconds: p50Ms / 1000, p50Ms, memberCpuSeconds: 0, lateCpuSeconds: 0, loadCpuSeconds: 0 };
}

function recordStart({ stages }: Scorecard, next: StageRecord): void {
  const position = stages.findIndex(({ name }) => name === next.name);
  const known = stages[position];
  if (known === undefined) return void stages.push(next);
  const disturbance = ({ foreignCpuShare = 0, stealShare = 0 }: StageRecord): number => foreignCpuShare + stealShare;
  stages[position] = { ...(disturbance(next) > disturbance(known) ? next : known), seconds: known.seconds + next.seconds };
}

function warn({ run }: StageContext, text: string): void {
  if (!run.warnings.some((known) => known.text === text)) run.warnings.push({ code: 'machine', cell: undefined, text });
}
