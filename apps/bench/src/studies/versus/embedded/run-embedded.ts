import { at } from '@quorate/interface';
import type { BenchRun } from '../../../measure/bench-run.ts';
import { attempt } from '../../../measure/record-failure.ts';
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
  readonly warmUpCommands: number;
  /** Resamples the libraries to compare, Quorate first. */
  readonly libraries: () => Promise<readonly Library[]>;
}

type Result = Required<EmbeddedComparison>;

/** A guess at the rate of commands with one in flight, for the progress bar. */
const commandsPerSecond = 1000;

/** Measures the libraries in alternation. A failure ends the comparison; the rounds before it are still reported. */
export async function runEmbedded(run: BenchRun, { libraries: build, ...asked }: EmbeddedOptions): Promise<void> {
  const { progress } = run;
  const starts = Math.min(asked.starts, asked.rounds);
  const result: Result = {
    ...asked,
    starts,
    commandBytes,
    snapshotEntries,
    libraries: [],
    cold: [],
    samples: [],
    disturbances: [],
  };
  run.embedded = result;
  await attempt(run, 'embedded libraries', async () => {
    const libraries = await build();
    const slices = libraries.length * asked.depths.length;
    progress.expect(starts, 3 + (2 * libraries.length * asked.warmUpCommands) / commandsPerSecond);
    progress.expect(asked.rounds, slices * (asked.sliceMs / 1000 + 0.2));
    const sides = libraries.map((library) => sideOf(library, run, result));
    await runRounds(sides, {
      children: run.children,
      progress,
      random: seededRandom(run.settings.seed),
      rounds: asked.rounds,
      starts,
      passes: asked.depths.length,
      onRound: (found, { pass }) => result.samples.push({ inFlight: at(asked.depths, pass), slices: Object.fromEntries(found) }),
      onStartEnd: ({ foreignCpuShare = 0, stealShare }) => void result.disturbances.push({ foreignCpuShare, stealShare }),
    });
  });
}

function sideOf(library: Library, { directory, settings }: BenchRun, result: Result): Side<Slice> {
  const { name, configuration } = library;
  return {
    name,
    async open(own, start) {
      const cluster = await own(() => EmbeddedCluster.start(library, directory));
      const version = await cluster.version();
      if (start === 0) result.libraries.push({ name, version, configuration });
      return {
        // All libraries get the same number of commands, because compilers optimize code by how often it has run.
        async warmUp() {
          const fifths = (count: number, inFlight: number): Promise<Slice> => {
            const fifth = Math.ceil((result.warmUpCommands * (inFlight === 1 ? 1 : 10)) / 5);
            return cluster.measure({ inFlight, ms: result.warmUpMs, count: count * fifth });
          };
          const first = at(result.depths, 0);
          const cold = await fifths(1, first);
          (result.cold[start] ??= { inFlight: first, slices: {} }).slices[name] = { start, ...cold };
          // Large batches take new paths, for which V8 discards optimized code. Only many batches bring that back, so they come last.
          for (const inFlight of result.depths.slice(1)) await fifths(5, inFlight);
          await fifths(4, first);
        },
        async measure({ pass }) {
          const inFlight = at(result.depths, pass);
          const slice = await cluster.measure({ inFlight, ms: result.sliceMs });
          // Little's law gives the mean time of a command, which includes a sync if the library is durable.
          if ((inFlight * slice.seconds * 1000) / slice.operations < (settings.syncDelayMs ?? 0))
            throw new Error(
              `${name} acknowledged commands in less time than a delayed sync takes, so it does not wait for its syncs`,
            );
          return { start, ...slice };
        },
        pids: () => cluster.pids,
      };
    },
  };
}
