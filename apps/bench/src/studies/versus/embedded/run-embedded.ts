import type { BenchRun } from '../../../measure/bench-run.ts';
import { Interrupted } from '../../../measure/child-processes.ts';
import { recordFailure } from '../../../measure/record-failure.ts';
import { cpuShares, readCpu } from '../../../measure/cpu-shares.ts';
import { shuffled } from '../../../measure/shuffle.ts';
import { seededRandom } from '../../../measure/statistics/random.ts';
import type { Random } from '../../../measure/statistics/random.ts';
import type { EmbeddedComparison } from '../../../report/result/embedded.ts';
import { EmbeddedCluster } from './embedded-cluster.ts';
import { commandBytes, snapshotEntries } from './libraries.ts';
import type { Library } from './libraries.ts';

/** The options of `versus --embedded`. */
export interface EmbeddedOptions extends Pick<EmbeddedComparison, 'depths' | 'rounds' | 'starts' | 'sliceMs' | 'warmUpMs'> {
  /** Resamples the libraries to compare, Quorate first. */
  readonly libraries: () => Promise<readonly Library[]>;
}

interface Start {
  readonly run: BenchRun;
  readonly result: EmbeddedComparison;
  readonly random: Random;
  readonly start: number;
}

type Clusters = readonly (readonly [name: string, cluster: EmbeddedCluster])[];

/** Measures the libraries in alternation. A failure ends the comparison; the rounds before it are still reported. */
export async function runEmbedded(run: BenchRun, { libraries: build, ...asked }: EmbeddedOptions): Promise<void> {
  const { progress } = run;
  const starts = Math.min(asked.starts, asked.rounds);
  const result: EmbeddedComparison = {
    ...asked,
    starts,
    commandBytes,
    snapshotEntries,
    libraries: [],
    samples: [],
    disturbances: [],
  };
  run.embedded = result;
  try {
    const libraries = await build();
    const slices = libraries.length * asked.depths.length;
    progress.expect(starts, 3 + (slices * asked.warmUpMs) / 1000);
    progress.expect(asked.rounds, slices * (asked.sliceMs / 1000 + 0.2));
    const random = seededRandom(run.settings.seed);
    for (let start = 0; start < starts; start++) {
      progress.begin(`start ${start + 1} of ${starts}: warming up`);
      await withClusters({ run, result, random, start }, libraries, []);
    }
  } catch (error) {
    if (error instanceof Interrupted) throw error;
    recordFailure(run, 'embedded libraries', error);
  }
}

/** Starts one cluster after the other, so that no election competes with another start for the CPU, and then runs the rounds. */
function withClusters(context: Start, [library, ...rest]: readonly Library[], started: Clusters): Promise<void> {
  if (library === undefined) return runRounds(context, started);
  const { run, result, start } = context;
  return run.children.using(
    () => EmbeddedCluster.start(library, run.directory),
    async (cluster) => {
      const { name, configuration } = library;
      const version = await cluster.version();
      if (start === 0) result.libraries.push({ name, version, configuration });
      for (const inFlight of result.depths) await cluster.measure({ inFlight, ms: result.warmUpMs });
      await withClusters(context, rest, [...started, [name, cluster]]);
    },
  );
}

async function runRounds({ run, result, random, start }: Start, clusters: Clusters): Promise<void> {
  const { rounds, starts, depths, sliceMs } = result;
  const roundsBefore = (position: number): number => Math.ceil((rounds * position) / starts);
  const cpuSeconds = (): number => clusters.reduce((sum, [, cluster]) => sum + cluster.cpuSeconds(), 0);
  run.progress.done();
  const before = readCpu(cpuSeconds());
  for (let round = roundsBefore(start); round < roundsBefore(start + 1); round++) {
    run.progress.begin(`start ${start + 1} of ${starts}: round ${round + 1} of ${rounds}`);
    for (const inFlight of depths) {
      const slices: EmbeddedComparison['samples'][number]['slices'] = {};
      for (const [name, cluster] of shuffled(clusters, random))
        slices[name] = { start, ...(await cluster.measure({ inFlight, ms: sliceMs })) };
      result.samples.push({ inFlight, slices });
    }
    run.progress.done();
  }
  const { foreignCpuShare = 0, stealShare = 0 } = cpuShares(before, readCpu(cpuSeconds()));
  result.disturbances.push({ foreignCpuShare, stealShare });
}
