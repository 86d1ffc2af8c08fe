import { duration } from '../campaign/progress.ts';
import { lifecycleNames } from '../lifecycle/lifecycle-plan.ts';
import { slowLeaderMark } from '../slow-member.ts';
import { describeCheckout } from './checkout.ts';
import type { Report, ReportedFailure } from './report.ts';
import { planCommandOf, unknownShare, viewCommandOf } from './report.ts';

/** Formats a report for people. The verdict comes last, so that it ends up next to the shell prompt. */
export function reportText(report: Report): string {
  const parts = [head(report), faultLines(report), ...slowMemberLines(report), counts('situations reached', report.marks)];
  if (report.marksNeverReached.length > 0) parts.push(['never reached:', ...report.marksNeverReached.map((mark) => `  ${mark}`)]);
  parts.push(['not covered by any plan:', ...report.restrictions.map((text) => `  ${text}`)]);
  if (report.config === undefined) parts.push(injectedBugLines(report));
  else parts.push(readLines(report));
  parts.push(...report.failures.map((failure) => failureLines(failure, report)), [verdictLine(report)]);
  return `${parts.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

function head(report: Report): string[] {
  const { seeds, speed, endings, histories, shard } = report;
  const last = seeds.first + Math.max((shard?.seeds ?? seeds.done) - 1, 0);
  const part = shard === undefined ? '' : `shard ${shard.index}/${shard.count} of `;
  const unknown = `${histories.unknown} of ${histories.judged} history checks inconclusive (allowed: ${unknownShare * 100} %)`;
  const forked = seeds.done - endings.live - endings.halted - seeds.failed;
  return [
    `${report.protocol}, ${report.workload}${report.quiesce === true ? ', quiescing' : ''}, commit ${describeCheckout(report)}`,
    `${seeds.done} of ${seeds.asked} seeds (${part}${seeds.first} to ${last}), ${report.secondsPerSeed} s of faults each; ${seeds.twice} of them run twice`,
    `${endings.live} recovered, ${endings.halted} halted safely without a majority, ${seeds.failed} failed`,
    ...(forked > 0 ? [`${forked} were forked by a stale data directory, after which most invariants were not checked`] : []),
    `${report.operations} operations checked, ${report.committed} entries committed${report.config === undefined ? `, ${unknown}` : ''}`,
    `${speed.simulatedSeconds.toFixed(0)} simulated s in ${speed.cpuSeconds.toFixed(1)} CPU s and ${duration(speed.wallSeconds)}: ` +
      `${speed.simulatedSecondsPerCpuSecond.toFixed(1)} simulated s per CPU s with ${speed.jobs} threads`,
    `${speed.events} events, ${speed.eventsPerCpuSecond.toFixed(0)} per CPU s, ${speed.microsecondsPerEvent.toFixed(1)} µs each`,
  ];
}

/** Says whether the run of a config has checked any reads. */
function readLines({ histories: { judged }, seeds }: Report): string[] {
  const scope = '  Only protocols with a core in the config get reads. "quorate-sim check" tests a core more thoroughly.';
  return [
    judged === 0
      ? 'reads: NOT checked for linearizability'
      : `reads: checked for linearizability in ${judged} of ${seeds.done} seeds`,
    scope,
  ];
}

function faultLines({ workload, drawn, faults }: Report): string[] {
  // The lifecycle workloads have other faults, and count their effects as situations.
  if (lifecycleNames.includes(workload)) return counts('faults drawn', drawn);
  const effects = Object.entries(faults).map(([kind, count]) => [kind, `${count} of ${drawn[kind] ?? 0}`] as const);
  const others = Object.entries(drawn).filter(([kind]) => !(kind in faults));
  const lines = counts('faults that took effect, of those drawn', Object.fromEntries(effects));
  return others.length === 0 ? lines : [...lines, '', ...counts('also drawn', Object.fromEntries(others))];
}

function slowMemberLines({ drawn, marks }: Report): string[][] {
  const seeds = drawn['slow-member'];
  return seeds === undefined
    ? []
    : [[`a leader handed over in ${marks[slowLeaderMark] ?? 0} of the ${seeds} seeds with a slow member`]];
}

function counts(title: string, numbers: Readonly<Record<string, number | string>>): string[] {
  const rows = Object.entries(numbers);
  const width = Math.max(...rows.map(([name]) => name.length));
  return [`${title}:`, ...rows.map(([name, count]) => `  ${name.padEnd(width)}  ${String(count).padStart(14)}`)];
}

function injectedBugLines({ plant }: Report): string[] {
  if (plant === undefined) return ['injected bug: interrupted before the check finished'];
  const { text, found, seed, runs } = plant;
  const title = `injected bug ${plant.plant} (${text}):`;
  if (found === undefined)
    return [title, `  NOT FOUND in ${runs} runs: the checks missed a known bug, so this run proves nothing`];
  return [title, `  found by ${found.invariant} with seed ${seed}: ${firstLine(found.text)}`];
}

/** Formats a failure, with the command that reproduces it. */
export function failureLines(failure: ReportedFailure, { config, workload }: Pick<Report, 'config' | 'workload'>): string[] {
  const { seed, commit, invariant, claim, atMs, text, reproduce, trace, plan, shrunk } = failure;
  return [
    `seed ${seed}, commit ${commit.slice(0, 12)}: ${invariant} at ${atMs.toFixed(1)} ms`,
    `  ${text.replaceAll('\n', '\n  ')}`,
    `  claim:  ${claim}`,
    `  again:  ${reproduce}`,
    ...(lifecycleNames.includes(workload)
      ? []
      : [`  view:   ${viewCommandOf(plan === undefined ? reproduce : planCommandOf(plan, config))}`]),
    ...(trace === undefined ? [] : [`  trace:  ${trace}`]),
    ...(plan === undefined ? [] : [`  smaller: ${planCommandOf(plan, config)}`]),
    ...(shrunk === undefined ? [] : [`    ${shrunk.replaceAll('\n', '\n    ')}`]),
  ];
}

/** The verdict of a run in one line. */
export function verdictLine({ verdict, seeds, histories, config }: Report): string {
  switch (verdict) {
    case 'clean':
      return `clean: ${seeds.done} seeds`;
    case 'violations':
      return `VIOLATIONS: ${seeds.failed} of ${seeds.done} seeds failed`;
    case 'void':
      if (config !== undefined) return 'VOID: no command was applied, so nothing was tested';
      return 'VOID: the checks missed the injected bug, so they may miss real ones';
    case 'unknown':
      return `UNKNOWN: ${histories.unknown} of ${histories.judged} history checks were inconclusive; at most ${histories.unknownAllowed} are allowed`;
    default:
      return `interrupted after ${seeds.done} of ${seeds.asked} seeds, ${seeds.failed} of them failed`;
  }
}

function firstLine(text: string): string {
  return text.split('\n')[0] ?? '';
}
