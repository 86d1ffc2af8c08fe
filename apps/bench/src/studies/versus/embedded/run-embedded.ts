import { at } from '@quorate/interface';
import type { BenchRun } from '../../../measure/bench-run.ts';
import { Interrupted } from '../../../measure/child-processes.ts';
import { recordFailure } from '../../../measure/record-failure.ts';
import { runRounds } from '../../../measure/run-rounds.ts';
import type { Side } from '../../../measure/run-rounds.ts';
import { seededRandom } from '../../../measure/statistics/random.ts';
import type { EmbeddedComparison } from '../../../report/result/embedded.ts';
import type { Slice } from '../../../report/result/scorecard.ts';
import { EmbeddedCluster } from './embedded-cluster.ts';
import { commandBytes, snapshotEntries } from './libraries.ts';
import type { Library } from './libraries.ts';

/** The options of `versus --embedded`. */
export interface EmbeddedOptions extends Pick<EmbeddedComparison, 'depths' | 'rounds' | 'starts' | 'sliceMs' | 'warmUpMs'> {
  /** Resamples the libraries to compare, Quorate first. */
  readonly libraries: () => Promise<readonly Library[]>;
}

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
    const sides = libraries.map((library) => sideOf(library, run.directory, result));
    await runRounds(sides, {
      children: run.children,
      progress,
      random: seededRandom(run.settings.seed),
      rounds: asked.rounds,
      lifetime: 'start',
      starts,
      passes: asked.depths.length,
      onRound: (found, { pass }) => result.samples.push({ inFlight: at(asked.depths, pass), slices: Object.fromEntries(found) }),
      onStartEnd: ({ foreignCpuShare = 0, stealShare }) => void result.disturbances.push({ foreignCpuShare, stealShare }),
    });
  } catch (error) {
    if (error instanceof Interrupted) throw error;
    recordFailure(run, 'embedded libraries', error);
  }
}

function sideOf(library: Library, directory: string, result: EmbeddedComparison): Side<Slice> {
  const { name, configuration } = library;
  return {
    name,
    async open(own, start) {
      const cluster = await own(() => EmbeddedCluster.start(library, directory));
      const version = await cluster.version();
      if (start === 0) result.libraries.push({ name, version, configuration });
      return {
        async warmUp() {
          for (const inFlight of result.depths) await cluster.measure({ inFlight, ms: result.warmUpMs });
        },
        measure: async ({ pass }) => ({
          start,
          ...(await cluster.measure({ inFlight: at(result.depths, pass), ms: result.sliceMs })),
        }),
        pids: () => cluster.pids,
      };
    },
  };
}
