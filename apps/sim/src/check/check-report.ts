import { duration } from '../campaign/progress.ts';
import { unknownShare } from '../report/report.ts';
import type { StageResult } from './checker.ts';

/** A failure of `check`, with the ways to study it. */
export interface CheckFailure {
  readonly stage: string;
  readonly property: string;
  readonly text: string;
  /** Describes the shortest run that was found. */
  readonly run?: string;
  readonly reproduce?: string;
  readonly view?: string;
  /** The path of the trace, and its last lines. */
  readonly trace?: string;
  readonly lastLines?: readonly string[];
}

/** The results of `check`, as plain data. */
export interface CheckReport {
  /** The verdicts have the same names as those of `run`. */
  readonly verdict: 'clean' | 'violations' | 'void' | 'unknown' | 'interrupted';
  readonly protocol: string;
  readonly effort: number;
  readonly stages: readonly StageResult[];
  readonly notChecked: readonly string[];
  readonly failure?: CheckFailure;
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
}

/** What `check` leaves out for every core. */
export const neverChecked: readonly string[] = [
  'all other orders of events: the search is bounded and no proof, and --effort makes it longer',
  'reads with a leader lease, idle groups that stop their heartbeats, and a change to or from another protocol',
  'members with different versions or options of the core: test an upgrade yourself',
  'disk damage that no core can repair: in the last write to a journal, or on a majority of the members',
];

/** Returns the verdict of stages that have ended without a failure. */
export function verdictOf(stages: readonly StageResult[]): CheckReport['verdict'] {
  const total = (unit: string): number => stages.reduce((sum, { counts }) => sum + (counts[unit] ?? 0), 0);
  if (stages.some(({ done, steps }) => done < steps)) return 'interrupted';
  if (total('operations') === 0) return 'void';
  return total('inconclusive histories') > total('histories') * unknownShare ? 'unknown' : 'clean';
}

/** Formats a report for people. The verdict comes last, so that it ends up next to the shell prompt. */
export function checkText(report: CheckReport): string {
  const { stages, notChecked, failure, cpuSeconds, wallSeconds } = report;
  const width = Math.max(...stages.map(({ title }) => title.length));
  const parts = [
    [
      `${report.protocol}, in ${duration(wallSeconds)} and ${cpuSeconds.toFixed(0)} CPU s`,
      ...stages.map((stage) => `  ${stage.title.padEnd(width)}  ${stageText(stage, failure)}`),
    ],
    failure === undefined ? ['not checked:', ...notChecked.map((text) => `  ${text}`)] : failureLines(failure),
    [verdictLine(report)],
  ];
  return `${parts.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

function stageText({ title, steps, done, counts }: StageResult, failure: CheckFailure | undefined): string {
  if (title === failure?.stage) return 'FAILED';
  if (done < steps) return done === 0 ? 'not checked' : 'not finished';
  const work = Object.entries(counts).flatMap(([unit, count]) => (count > 0 ? [`${count} ${unit}`] : []));
  return work.length === 0 ? 'not checked: it does not apply to this core' : `passed: ${work.join(', ')}`;
}

/** Formats a failure, with the commands that repeat and show it. */
export function failureLines({
  property,
  text,
  run,
  reproduce,
  view,
  trace,
  lastLines = [],
}: Omit<CheckFailure, 'stage'>): string[] {
  const indent = ' '.repeat(10);
  const fields = { expected: property, seen: text, run, again: reproduce, view, trace };
  return [
    ...Object.entries(fields).flatMap(([name, value]) =>
      value === undefined ? [] : [`${`${name}:`.padEnd(indent.length)}${value.replaceAll('\n', `\n${indent}`)}`],
    ),
    ...lastLines.map((line) => indent + line),
  ];
}

function verdictLine({ verdict, protocol, failure, notChecked }: CheckReport): string {
  switch (verdict) {
    case 'clean':
      return `clean: ${protocol} passed, with linearizable reads and writes, except for the ${notChecked.length} items under "not checked"`;
    case 'violations':
      return `VIOLATION: ${protocol} failed the stage "${failure?.stage}"; later stages were not checked`;
    case 'void':
      return 'VOID: no read or write was checked, so this run proves nothing';
    case 'unknown':
      return 'UNKNOWN: too many checks for linearizability were inconclusive';
    default:
      return 'interrupted: the stages that have not passed were not checked';
  }
}
