import { agrees, quotientOf } from '../quotients.ts';
import type { Cell } from '../result/cell.ts';
import type { RatioMetric } from '../result/group.ts';
import type { BarGroup, Question } from '../document.ts';
import { placeOf } from '../document.ts';
import { capital, duration, figure, listed, percentage, plain, rate } from '../format.ts';
import { measuredBar, protocolBar, defaultRows, collapseEqual } from './answer-source.ts';
import type { AnswerSource } from './answer-source.ts';
import { contestsOf } from './contests.ts';
import type { Contest } from './contests.ts';
import { inconclusiveText, isResolved, lackingRounds, speedRatios } from './inconclusive.ts';
import { flaggedName, protocolName } from '../systems.ts';

/** Builds the chart of speed under a stable leader. */
export function speedQuestion({ measured, exact }: AnswerSource): Question | undefined {
  const machine = measured === undefined ? [] : contestsOf(measured).map(rateBars);
  const groups = machine.length > 0 || exact === undefined ? machine : [delayBars(exact)];
  if (groups.length === 0) return undefined;
  const note = measured === undefined ? undefined : inconclusiveText(measured);
  return { kind: 'question', question: 'How fast is it while the leader is alive?', groups, ...(note !== undefined && { note }) };
}

/** Builds the chart of the median latency. */
export function latencyQuestion({ measured }: AnswerSource): Question | undefined {
  const contests = measured === undefined ? [] : contestsOf(measured, () => true);
  const groups = contests.map(({ cells, operations, setting, nameOf, slotOf, source }): BarGroup => {
    const bars = cells.map((cell) => ({
      label: flaggedName(nameOf(cell), cell.verdict.reasons),
      slot: slotOf(cell),
      ...measuredBar(
        cell.repeats.map(({ p50Ms }) => p50Ms),
        duration,
      ),
    }));
    return { label: `${capital(operations)}${setting}`, source, unit: 'ms', bars };
  });
  const note = 'A bar is the median of the rounds. The tables give that of all operations, in which faster rounds weigh more.';
  return groups.length === 0 ? undefined : { kind: 'question', question: 'What is the median latency under load?', groups, note };
}

function rateBars({ cells, operations, setting, nameOf, slotOf, source }: Contest): BarGroup {
  const bars = cells.map((cell) => ({
    label: nameOf(cell),
    slot: slotOf(cell),
    ...measuredBar(
      cell.repeats.map(({ operationsPerSecond }) => operationsPerSecond),
      rate,
      cell.operationsPerSecond.median,
    ),
  }));
  const label = operations === 'locks' ? 'Locks acquired and released' : capital(operations);
  return { label: `${label}${setting}`, source, unit: 'per second', bars };
}

function delayBars({ commits, settings }: NonNullable<AnswerSource['exact']>): BarGroup {
  const rows = defaultRows(commits.filter(({ together }) => together === 1));
  const bars = rows.map(({ protocol, commitDelays }) => {
    const ms = commitDelays.measured * settings.delayMs;
    return protocolBar(protocol, { value: ms, text: duration(ms) });
  });
  return {
    label: `One write, at ${plain(settings.delayMs)} ms per message`,
    source: 'exact',
    unit: 'ms',
    bars: collapseEqual(bars),
  };
}

/** Summarizes the real processes' speed in one sentence: the significant differences, or else the throughput and why there are none. */
export function speedSentence({ measured }: AnswerSource): string | undefined {
  if (measured === undefined) return undefined;
  const contests = contestsOf(measured);
  const differences = contests.flatMap(differencesIn);
  if (differences.length > 0) return `On ${placeOf(measured)} ${listed(differences)}.`;
  const parts = contests.flatMap(rangesIn);
  if (parts.length === 0) return undefined;
  const completed = `the clusters completed ${listed(parts)} per second`;
  const ratios = contests.flatMap(speedRatios);
  if (ratios.length === 0) return `On ${placeOf(measured)} ${completed}.`;
  if (contests.flatMap(lackingRounds).length > 0)
    return `On ${placeOf(measured)} ${completed}: too few rounds to tell whether they differ.`;
  return ratios.every(({ verdict }) => verdict === 'no-difference')
    ? `On ${placeOf(measured)} the rounds ${isResolved(ratios) ? 'show no difference in speed' : 'have not resolved which is faster'}: ${completed}.`
    : `On ${placeOf(measured)} ${completed}, but those with failed operations cannot be compared.`;
}

/** Gives the range of a contest's throughput, for each transport apart. */
function rangesIn({ cells, operations, setting }: Contest): readonly string[] {
  const transportOf = ({ system }: Cell): string => (system.name === undefined ? system.transport : '');
  const transports = [...new Set(cells.map(transportOf))];
  return transports.map((transport) => {
    const rates = cells.filter((cell) => transportOf(cell) === transport).map((cell) => cell.operationsPerSecond.median);
    const [least, most] = [figure(Math.min(...rates)), figure(Math.max(...rates))];
    return `${least === most ? least : `${least} to ${most}`} ${operations}${transports.length > 1 ? ` (${transport})` : ''}${setting}`;
  });
}

/**
 * Describes the systems with significantly lower throughput than another, and then the others that need more CPU time, which other
 * load on the machine affects less.
 */
function differencesIn(contest: Contest): readonly string[] {
  const { operation, operations, setting } = contest;
  const slower = losersOf(contest, 'operationsPerSecond', 'lower');
  const costlier = losersOf(contest, 'memberCpuSeconds', 'higher').filter(({ name }) => !slower.some((one) => one.name === name));
  const gap = (ratio: number): string => percentage(Math.abs(ratio - 1));
  const aside = ({ ratio, quotient }: Loser): string =>
    agrees(ratio, quotient) ? '' : ` (round by round; by their medians, ${gap(quotient)} ${quotient > 1 ? 'more' : 'less'})`;
  return [
    ...slower.map(
      (one) => `${one.name} completes ${gap(one.ratio)} fewer ${operations} per second than ${one.winner}${setting}${aside(one)}`,
    ),
    ...costlier.map(
      (one) => `${one.name} needs ${gap(one.ratio)} more CPU time per ${operation} than ${one.winner}${setting}${aside(one)}`,
    ),
  ];
}

/**
 * Names a system once for each contest in which another has significantly higher throughput, if given only `among` some. The names are
 * those of the study of faults.
 */
export function slowerSystems(measured: AnswerSource['measured'], among?: readonly string[]): readonly string[] {
  const nameOf: Contest['nameOf'] = ({ system }) => system.name ?? protocolName(system.protocol);
  // A slower transport or storage must not count against a protocol.
  const setupOf: Contest['nameOf'] = ({ system }) => (system.name === undefined ? `${system.transport} ${system.storage}` : '');
  return (measured === undefined ? [] : contestsOf(measured)).flatMap((contest) =>
    [...new Set(contest.cells.map(setupOf))].flatMap((setup) => {
      const cells = contest.cells.filter((cell) => setupOf(cell) === setup && among?.includes(nameOf(cell)) !== false);
      return losersOf({ ...contest, cells, nameOf }, 'operationsPerSecond', 'lower').map(({ name }) => name);
    }),
  );
}

interface Loser {
  readonly name: string;
  readonly winner: string;
  /** The system's figure divided by the winner's, round by round. */
  readonly ratio: number;
  /** The same for the figures that the report shows. */
  readonly quotient: number;
}

/**
 * Returns each system that is significantly worse than another, together with the system that beats it by the most. A winner with the
 * same protocol comes first, because the sentence then says what the other parts cost.
 */
function losersOf({ group, cells, nameOf }: Contest, metric: RatioMetric, worse: 'higher' | 'lower'): readonly Loser[] {
  return cells.flatMap((cell) => {
    const lost = group.ratios.flatMap(({ metric: of, ...ratio }) => {
      if (of !== metric || ratio.verdict === 'no-difference' || ratio.verdict === 'not-ranked') return [];
      const hasLost = ratio.verdict === worse ? ratio.of === cell.id : ratio.to === cell.id;
      const winner = cells.find(({ id }) => id !== cell.id && (id === ratio.of || id === ratio.to));
      return hasLost && winner !== undefined ? [{ winner, ratio: ratio.of === cell.id ? ratio.median : 1 / ratio.median }] : [];
    });
    const isKin = ({ winner }: (typeof lost)[number]): number => Number(winner.system.protocol === cell.system.protocol);
    return lost
      .toSorted((a, b) => isKin(b) - isKin(a) || (worse === 'lower' ? a.ratio - b.ratio : b.ratio - a.ratio))
      .slice(0, 1)
      .map(({ winner, ratio }) => ({
        name: nameOf(cell),
        winner: nameOf(winner),
        ratio,
        quotient: quotientOf(metric, cell, winner),
      }));
  });
}
