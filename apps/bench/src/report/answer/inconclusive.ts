import type { BenchResult } from '../result/bench-result.ts';
import type { Ratio } from '../result/group.ts';
import { placeOf } from '../document.ts';
import { roundsNeeded } from '../../measure/statistics/multiple-tests.ts';
import { minRounds } from '../../measure/statistics/paired-ratio.ts';
import { counted, listed, percentage } from '../format.ts';
import { isFlawed } from '../systems.ts';
import type { AnswerSource } from './answer-source.ts';
import { contestsOf } from './contests.ts';
import type { Contest } from './contests.ts';

/** Says in one line which comparisons were inconclusive. Returns undefined if none was. */
export function inconclusiveText(result: BenchResult): string | undefined {
  const contests = contestsOf(result);
  const open = contests.flatMap(lackingRounds);
  if (open.length === 0) {
    const equal = contests.flatMap(speedRatios).filter(({ verdict }) => verdict === 'no-difference');
    if (equal.length === 0) return undefined;
    const most = percentage(widestGap(equal));
    return isResolved(equal)
      ? `Where no significant difference was found, the speeds differ by ${most} at most.`
      : `This run was too short or too noisy to show that speeds are alike: a difference of ${most} may have gone unnoticed. Use more --repeats, on an idle machine.`;
  }
  const rounds = counted(Math.min(...open.map(({ pairs }) => pairs)), 'round');
  if (contests.flatMap(speedRatios).some(({ verdict }) => verdict !== 'not-ranked'))
    return `Some systems were compared in only ${rounds}, which cannot show whether they are faster.`;
  if (
    result.cells.every(
      ({ system }) => system.name === undefined && (system.product !== 'quorate' || system.transport === 'tcp'),
    ) &&
    result.settings.repeats < minRounds
  )
    return `${rounds} cannot show which protocol is faster: these differences may be noise. For a ranking, which takes up to an hour, run: npx quorate-bench compare`;
  const comparisons = result.groups.flatMap(({ ratios, rankedBy }) => ratios.filter(({ metric }) => metric === rankedBy));
  return `${rounds} cannot show which system is faster: these differences may be noise. A ranking needs --repeats ${roundsNeeded(comparisons.length)} or more.`;
}

/** True if the intervals exclude differences of over a tenth, which the default run is meant to detect. */
export function isResolved(ratios: readonly Ratio[]): boolean {
  return widestGap(ratios) <= 0.1;
}

function widestGap(ratios: readonly Ratio[]): number {
  return Math.max(0, ...ratios.flatMap(({ low, high }) => [1 - low, high - 1]));
}

/** Returns the ratios of throughput between the cells of a contest. */
export function speedRatios({ group, cells }: Contest): readonly Ratio[] {
  const ids = new Set(cells.map(({ id }) => id));
  return group.ratios.filter(({ metric, of, to }) => metric === 'operationsPerSecond' && ids.has(of) && ids.has(to));
}

/** Returns the ratios of throughput that have no verdict only because there are too few rounds. */
export function lackingRounds(contest: Contest): readonly Ratio[] {
  const cells = contest.cells.filter(({ verdict }) => !isFlawed(verdict.reasons));
  return speedRatios({ ...contest, cells }).filter(({ verdict }) => verdict === 'not-ranked');
}

/** Says how many measurements were disturbed. Returns undefined if none was. */
export function disturbedSentence({ measured }: Pick<AnswerSource, 'measured'>): string | undefined {
  const share = (flags: readonly boolean[] = [], noun: string): string[] => {
    const { length } = flags.filter(Boolean);
    return length === 0 ? [] : [`${length} of ${counted(flags.length, noun)}`];
  };
  const rounds = measured?.cells.flatMap(({ repeats }) => repeats.map(({ disturbance }) => disturbance.reasons.length > 0));
  const failovers = measured?.failovers.flatMap(({ trials }) => trials.map(({ disturbed }) => disturbed));
  const parts = [...share(rounds, 'measured round'), ...share(failovers, 'failover')];
  return parts.length === 0
    ? undefined
    : `Other load on ${placeOf(measured)} disturbed ${listed(parts)}; the figures include them.`;
}
