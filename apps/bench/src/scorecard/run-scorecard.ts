import { bareSocket } from '../calibrate/pipe.ts';
import { loopback } from '../calibrate/loopback.ts';
import type { BenchRun } from '../measure/bench-run.ts';
import { Interrupted } from '../measure/children.ts';
import { dropOut } from '../measure/contest.ts';
import type { Scorecard } from '../result/scorecard.ts';
import { chanceFrom } from '../statistics/chance.ts';
import { versusSizes } from '../versus/run-versus.ts';
import { checkPerfStage } from './check-perf-stage.ts';
import type { Software } from './find-software.ts';
import { runStage } from './run-stage.ts';
import type { StageOrder } from './run-stage.ts';
import { stagesOf } from './stages-of.ts';

/** What `versus --all` is asked for. */
export interface ScorecardOrder extends Pick<Scorecard, 'parts' | 'protocol' | 'rounds' | 'sliceMs'> {
  readonly checkPerfRounds: number;
  readonly software: Software;
}

/** Measures the parts, stage by stage. A stage that fails is named in the result, and the others go on. */
export async function runScorecard(run: BenchRun, { checkPerfRounds, software, ...asked }: ScorecardOrder): Promise<void> {
  const { progress, settings, directory } = run;
  const card: Scorecard = { ...asked, versions: software.versions, slices: {}, stages: [] };
  run.scorecard = card;
  const stages = stagesOf(card.parts);
  const hasCheckPerf = card.parts.includes('check-perf');
  for (const { sides, sliceFactor, isSimultaneous } of stages) {
    progress.expect(
      1,
      sides.reduce((sum, { warmUpSeconds }) => sum + warmUpSeconds, 12),
    );
    progress.expect(card.rounds, (isSimultaneous === true ? 1 : sides.length) * ((card.sliceMs * sliceFactor) / 1000 + 0.3));
  }
  if (hasCheckPerf) progress.expect(2 * checkPerfRounds, 72);
  const share = settings.quick ? 0.1 : 1;
  const sizes = { ...versusSizes, keys: versusSizes.keys * share, watchers: 10_000 * share, leases: 100_000 * share };
  const roundTripMs = card.parts.includes('single') ? (await loopback(bareSocket, 1000, run.children)).roundTripP50Ms : 0;
  const { etcd, etcdctl, zookeeper } = software;
  const chance = chanceFrom(settings.seed);
  const order: StageOrder = { run, card, sizes, chance, roundTripMs, protocol: card.protocol, directory, etcd, zookeeper };
  const attempt = (name: string, work: Promise<void>): Promise<void> =>
    work.catch((error: unknown) => {
      if (error instanceof Interrupted) throw error;
      dropOut(run, name, error);
    });
  for (const stage of stages) {
    await attempt(stage.name, runStage(stage, order));
    const roundsDone = card.slices[stage.sides[0]?.name ?? '']?.length;
    progress.skip(roundsDone === undefined ? card.rounds + 1 : card.rounds - roundsDone);
  }
  if (hasCheckPerf) await attempt('check-perf', checkPerfStage(order, { etcdctl, rounds: checkPerfRounds }));
}
