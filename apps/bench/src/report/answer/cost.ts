import type { CommitCost } from '../result/cell.ts';
import type { BarGroup, Question } from '../document.ts';
import { byteSize, duration, figure, plain } from '../format.ts';
import { measuredBar, protocolBar, defaultRows, collapseEqual } from './answer-source.ts';
import type { AnswerSource } from './answer-source.ts';
import { contestsOf } from './contests.ts';
import type { Contest } from './contests.ts';

/** Builds the chart of what one write costs, summed over all members. */
export function costQuestion({ measured, exact }: AnswerSource): Question | undefined {
  const [contest] = measured === undefined ? [] : contestsOf(measured);
  const counted = exact !== undefined ? exactCost(exact) : contest === undefined ? [] : machineCost(contest);
  const groups = [...counted, ...(contest === undefined ? [] : cpuTime(contest))];
  return groups.length === 0 ? undefined : { kind: 'question', question: 'What does a write cost?', groups };
}

function exactCost({ commits }: NonNullable<AnswerSource['exact']>): readonly BarGroup[] {
  const rows = defaultRows(commits.filter(({ together }) => together === 1));
  const group = (
    label: string,
    unit: string,
    of: (row: (typeof rows)[number]) => number,
    textOf: (value: number) => string,
  ): BarGroup => {
    const bars = rows.map((row) => protocolBar(row.protocol, { value: of(row), text: textOf(of(row)) }));
    return { label, source: 'exact', unit, bars: collapseEqual(bars) };
  };
  return [
    group(`Messages among ${rows[0]?.voters ?? 0} members`, 'messages', ({ messages }) => messages.measured, plain),
    group('Bytes sent', 'bytes', ({ bytes }) => bytes, byteSize),
    group('Disk syncs, one per member', 'syncs', ({ syncsPerMember, voters }) => syncsPerMember.measured * voters, plain),
  ];
}

/**
 * Builds the cost bars from real processes, for reports without virtual time. Under load, operations share messages and syncs.
 */
function machineCost(contest: Contest): readonly BarGroup[] {
  return [
    ...costBars(contest, { label: 'Messages', unit: 'messages', of: ({ messages }) => messages, textOf: figure }),
    ...costBars(contest, {
      label: 'Bytes sent',
      unit: 'bytes',
      of: ({ bytes }) => bytes,
      textOf: (bytes) => byteSize(Math.round(bytes)),
    }),
    ...costBars(contest, {
      label: 'Syncs per operation',
      unit: 'syncs',
      of: ({ syncs }) => syncs,
      textOf: figure,
    }),
  ];
}

function cpuTime(contest: Contest): readonly BarGroup[] {
  const members = contest.cells[0]?.system.members ?? 0;
  const label = `CPU time of ${members} members`;
  const of = ({ memberCpuSeconds }: CommitCost): number | undefined => memberCpuSeconds;
  return costBars(contest, { label, unit: 's', of, textOf: (seconds) => duration(seconds * 1000) });
}

interface CostFigure extends Pick<BarGroup, 'label' | 'unit'> {
  readonly of: (cost: CommitCost) => number | undefined;
  readonly textOf: (value: number) => string;
}

/** Builds the bars for one cost figure. Returns an empty list if no system exports it. */
function costBars({ cells, nameOf, slotOf, source }: Contest, { label, unit, of, textOf }: CostFigure): readonly BarGroup[] {
  const bars = cells.flatMap((cell) => {
    const values = cell.repeats.flatMap(({ cost }) => (cost && of(cost)) ?? []);
    return values.length === 0
      ? []
      : [{ label: nameOf(cell), slot: slotOf(cell), ...measuredBar(values, textOf, cell.cost && of(cell.cost)) }];
  });
  return bars.length === 0 ? [] : [{ label, source, unit, bars }];
}

/** Summarizes the cost of a write in one sentence. */
export function costSentence({ exact }: AnswerSource): string | undefined {
  if (exact === undefined) return undefined;
  const rows = defaultRows(exact.commits.filter(({ together }) => together === 1));
  const isAlike = rows.every(
    ({ messages, syncsPerMember, commitDelays }) =>
      messages.measured === rows[0]?.messages.measured && syncsPerMember.measured === 1 && commitDelays.measured === 2,
  );
  return isAlike
    ? 'While the leader is alive, the protocol hardly matters: counted in virtual time, each write takes one round trip to a majority and one sync to disk on every member.'
    : 'While the leader is alive, the protocols differ in what a write costs in virtual time.';
}
