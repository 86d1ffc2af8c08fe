import { bareSocket } from '../../../measure/calibrate/pipe.ts';
import { loopback } from '../../../measure/calibrate/loopback.ts';
import type { BenchRun } from '../../../measure/bench-run.ts';
import { attempt } from '../../../measure/record-failure.ts';
import type { Scorecard } from '../../../report/result/scorecard.ts';
import { seededRandom } from '../../../measure/statistics/random.ts';
import { versusSizes } from '../run-versus.ts';
import { checkPerfStage } from './check-perf-stage.ts';
import type { Software } from './find-software.ts';
import { officialStage } from './official-stage.ts';
import { runStage } from './run-stage.ts';
import type { StageContext } from './run-stage.ts';
import { stagesOf } from './select-stages.ts';

/** The options of `versus --all`. */
export interface ScorecardOptions extends Pick<Scorecard, 'parts' | 'protocol' | 'rounds' | 'sliceMs'> {
  readonly starts: number;
  readonly checkPerfRounds: number;
  /** True if `--parts` chose the parts. */
  readonly arePartsNamed: boolean;
  readonly software: Software;
}

/**
 * Measures the selected parts. Every stage has its first start before any has its second, so that each row is sampled at several
 * times of the run. A stage that fails is reported and not started again; the others continue.
 */
export async function runScorecard(
  run: BenchRun,
  { checkPerfRounds, arePartsNamed, software, ...asked }: ScorecardOptions,
): Promise<void> {
  const { progress, settings, directory } = run;
  const starts = Math.min(asked.starts, asked.rounds);
  const card: Scorecard = { ...asked, starts, versions: software.versions, slices: {}, stages: [] };
  run.scorecard = card;
  const stages = stagesOf(card.parts);
  const hasOfficial = card.parts.includes('official');
  const hasCheckPerf = card.parts.includes('check-perf');
  for (const { sides, isSimultaneous } of stages) {
    const warmUpSeconds = 12 + 15 * sides.length;
    const sliceSeconds = sides.map(({ sliceFactor }) => (card.sliceMs * sliceFactor) / 1000 + 0.3);
    progress.expect(starts, warmUpSeconds);
    progress.expect(card.rounds, isSimultaneous === true ? Math.max(...sliceSeconds) : sliceSeconds.reduce((a, b) => a + b));
  }
  if (hasOfficial) progress.expect(2 * asked.starts, settings.quick ? 5 : 20);
  if (hasCheckPerf) progress.expect(2 * checkPerfRounds, 72);
  const share = settings.quick ? 0.1 : 1;
  const sizes = { ...versusSizes, keys: versusSizes.keys * share, watchers: 10_000 * share, leases: 100_000 * share };
  const roundTripMs = card.parts.includes('single') ? (await loopback(bareSocket, 1000, run.children)).roundTripP50Ms : 0;
  const { etcd, etcdctl, zookeeper } = software;
  const random = seededRandom(settings.seed);
  const context: StageContext = { run, card, sizes, random, roundTripMs, protocol: card.protocol, directory, etcd, zookeeper };
  if (hasOfficial) await officialStage(context, { rounds: asked.starts, isNamed: arePartsNamed });
  const failed = new Set<string>();
  for (let start = 0; start < starts; start++)
    for (const stage of stages.filter(({ name }) => !failed.has(name)))
      if (!(await attempt(run, stage.name, () => runStage(stage, context, start)))) failed.add(stage.name);
  if (hasCheckPerf) await attempt(run, 'check-perf', () => checkPerfStage(context, { etcdctl, rounds: checkPerfRounds }));
}
