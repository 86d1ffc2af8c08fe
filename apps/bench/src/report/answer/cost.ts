import type { BarGroup, Question } from '../document.ts';
import { byteSize, duration, plain } from '../format.ts';
import { measuredBar, protocolBar, defaultRows, collapseEqual } from './answer-source.ts';
import type { AnswerSource } from './answer-source.ts';
import { contestsOf } from './contests.ts';
import type { Contest } from './contests.ts';

/** Builds the chart of what one write costs, summed over all members. */
export function costQuestion({ measured, exact }: AnswerSource): Question | undefined {
  const contests = measured === undefined ? [] : contestsOf(measured);
  const [contest] = contests;
  const groups = [
    ...(exact === undefined ? [] : exactCost(exact)),
    ...contests.filter(({ operation }) => operation === contest?.operation).flatMap(cpuTime),
  ];
  const what = (contest?.cells[0]?.workload.readShare ?? 0) > 0 ? 'an operation' : 'a write';
  return groups.length === 0 ? undefined : { kind: 'question', question: `What does ${what} cost?`, groups };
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

/** Builds the bars of the members' CPU time. Returns an empty list if no system exports it. */
function cpuTime({ cells, setting, nameOf, slotOf, source }: Contest): readonly BarGroup[] {
  const bars = cells.flatMap((cell) => {
    const values = cell.repeats.flatMap(({ cost }) => cost?.memberCpuSeconds ?? []);
    const bar = measuredBar(values, (seconds) => duration(seconds * 1000), cell.cost?.memberCpuSeconds);
    return values.length === 0 ? [] : [{ label: nameOf(cell), slot: slotOf(cell), ...bar }];
  });
  return bars.length === 0
    ? []
    : [{ label: `CPU time of ${cells[0]?.system.members} members${setting}`, source, unit: 's', bars }];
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
