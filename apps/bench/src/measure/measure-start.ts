import type { Repeat, SystemUnderTest } from '../report/result/cell.ts';
import type { BenchRun } from './bench-run.ts';
import { commitCost } from './commit-cost.ts';
import type { Snapshot } from './commit-cost.ts';
import { cpuShares, readCpu } from './cpu-shares.ts';
import type { CpuReading } from './cpu-shares.ts';
import type { LoadMeasurement, WarmUpReport } from './load/load-plan.ts';
import { percentileMs } from './merge-latencies.ts';
import { probeMs } from './probe.ts';
import { shuffled } from './shuffle.ts';
import { seededRandom } from './statistics/random.ts';
import { disturbanceReasons } from './statistics/verdict.ts';
import { openStage, supervised, warmUp } from './under-load.ts';
import type { Contestant, Load, Stage } from './under-load.ts';

/** Fresh clusters that run side by side, and the load under which they take turns. */
export interface StartOptions {
  readonly contestants: readonly Contestant[];
  readonly load: Load;
  /** The number of earlier starts. */
  readonly start: number;
  /** Takes the error of a cluster, after which the others go on without it. */
  readonly onFailure: (contestant: Contestant, error: unknown) => void;
}

/** One slice of one cluster, with the histograms of its load process. */
export interface Measured extends LoadMeasurement {
  readonly repeat: Repeat;
}

type Slice = LoadMeasurement & Pick<Repeat, 'startedAt' | 'cost'>;

interface Entrant extends Stage {
  readonly slices: Slice[];
  warmedUp?: WarmUpReport;
}

/** Durability is checked in the first start, and then in every this many, because a restart takes as long as a measurement. */
export const startsPerKill = 5;

/** True if the system's members are killed after some starts. Lock handovers keep too few writes in flight to reveal a loss. */
export function isKilled({ durability, door }: SystemUnderTest): boolean {
  return durability === 'synced' && door === 'native';
}

/**
 * Starts the clusters, warms them up and measures them in slices. Only one is under load at a time, in a new random order in each
 * round, so that changes in the machine's speed affect all alike. Returns the slices of the clusters that did not fail.
 */
export async function measureStart(run: BenchRun, options: StartOptions): Promise<ReadonlyMap<Contestant, readonly Measured[]>> {
  const { settings, children, directory } = run;
  const { slices = 1, measureSeconds, limits } = settings;
  const { start } = options;
  const entrants = new Set<Entrant>();
  const fail = (contestant: Contestant, error: unknown): void => {
    if (children.interrupted) throw error;
    options.onFailure(contestant, error);
  };
  const attempt = (entrant: Entrant, work: (entrant: Entrant) => Promise<unknown>): Promise<unknown> =>
    supervised(entrant, () => work(entrant)).catch((error: unknown) => {
      fail(entrant.contestant, error);
      entrants.delete(entrant);
      // A member that hangs may occupy a core.
      return Promise.all([entrant.generator.close(), entrant.cluster.close()]);
    });
  const atOnce = (work: (entrant: Entrant) => Promise<unknown>) => Promise.all([...entrants].map((one) => attempt(one, work)));
  const checksDurability = ({ contestant, cluster }: Stage): boolean =>
    cluster.supervisor !== undefined && isKilled(contestant.system) && start % startsPerKill === 0;
  const readAll = async (): Promise<CpuReading> => ({
    ...readCpu([...entrants].flatMap(({ cluster, generator }) => [...cluster.pids(), generator.pid])),
    hosts: await run.hosts?.readCpu(),
  });
  const probeBeforeMs = probeMs(directory);
  const shares = await children.scope(async (own) => {
    for (const contestant of options.contestants)
      await openStage(contestant, own).then(
        (stage) => entrants.add({ ...stage, slices: [] }),
        (error: unknown) => fail(contestant, error),
      );
    // Otherwise the first warm-up would compete with the start of the other clusters.
    await atOnce(({ cluster }) => cluster.leaderFirst());
    for (const entrant of entrants)
      await attempt(entrant, async ({ generator }) => {
        entrant.warmedUp = await warmUp(settings, entrant, options.load, start);
        if (slices > 1) await generator.ask('pause', undefined);
      });
    const random = seededRandom(settings.seed + start);
    const before = await readAll();
    for (let round = 0; round < slices; round++)
      for (const entrant of shuffled([...entrants], random))
        await attempt(entrant, async () => entrant.slices.push(await measureSlice(run, entrant, measureSeconds / slices)));
    const after = await readAll();
    await atOnce(async (entrant) => {
      const { cluster, generator } = entrant;
      // The load runs at the kill, because the latest writes are the ones that a faulty storage loses.
      await generator.ask('resume', undefined);
      await cluster.supervisor?.checkProgress();
      if (checksDurability(entrant)) await cluster.supervisor?.checkDurability(() => generator.close());
    });
    return cpuShares(before, after);
  });
  const found = { ...shares, probeBeforeMs, probeAfterMs: probeMs(directory) };
  const measuredOf = (entrant: Entrant): Measured[] =>
    entrant.slices.map((slice, round) => ({
      ...slice,
      repeat: {
        round: start * slices + round,
        ...(slices > 1 && { start }),
        ...figuresOf(slice),
        warmUpSeconds: entrant.warmedUp?.seconds ?? 0,
        steady: entrant.warmedUp?.steady ?? false,
        ...(checksDurability(entrant) && round === slices - 1 && { survivedKill: true }),
        disturbance: { ...found, reasons: disturbanceReasons(found, limits) },
      },
    }));
  return new Map([...entrants].map((entrant) => [entrant.contestant, measuredOf(entrant)]));
}

async function measureSlice({ wallMs, settings: { slices = 1 } }: BenchRun, stage: Stage, seconds: number): Promise<Slice> {
  const { generator } = stage;
  const startedAt = new Date(wallMs()).toISOString();
  const before = await snapshotOf(stage);
  const measured = await generator.ask(slices > 1 ? 'turn' : 'measure', { seconds });
  // A ratio with a throughput of 0 is undefined.
  if (measured.succeeded === 0) throw new Error(`no operation succeeded in ${measured.seconds.toFixed(1)} s`);
  return { ...measured, startedAt, cost: commitCost(before, await snapshotOf(stage)) };
}

async function snapshotOf({ cluster, generator }: Stage): Promise<Snapshot> {
  const [members, { succeeded, cpuSeconds }] = await Promise.all([cluster.counters(), generator.ask('reading', undefined)]);
  return { members, succeeded, loadCpuSeconds: cpuSeconds };
}

function figuresOf(slice: Slice): Omit<Repeat, 'round' | 'warmUpSeconds' | 'steady' | 'disturbance'> {
  const { startedAt, seconds, intended, succeeded, failed, unknown, latency, windowsPerSecond, cost, handOver } = slice;
  return {
    startedAt,
    measuredSeconds: seconds,
    operationsPerSecond: succeeded / seconds,
    counts: { intended, succeeded, failed, unknown },
    p50Ms: percentileMs(latency, 50),
    p99Ms: percentileMs(latency, 99),
    windowsPerSecond,
    cost,
    ...(handOver && {
      handOver: { commitP50Ms: percentileMs(handOver.commitLatency, 50), wakeUpsPerRelease: handOver.wakeUps / succeeded },
    }),
  };
}
