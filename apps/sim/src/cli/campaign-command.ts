import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { FlagValue } from '@quorate/server/service';
import { duration } from '../campaign/progress.ts';
import type { Executor } from '../campaign/task.ts';
import { lifecycleNames } from '../lifecycle/lifecycle-plan.ts';
import { protocolNames } from '../protocols.ts';
import { failureLines, reportText, verdictLine } from '../report/report-text.ts';
import type { Report } from '../report/report.ts';
import { runName, serviceNames } from '../services.ts';
import type { CommandIo } from './command-io.ts';
import { reportRun } from './run-command.ts';

/**
 * The default first seed advances by this much each day. `--seeds` is limited to the same number, so different days never share a
 * seed.
 */
const seedsPerDay = 100_000;

/** `quorate-sim campaign`: runs every protocol with every workload, and continues after failures. Returns the exit code. */
export async function campaignCommand(
  values: ReadonlyMap<string, FlagValue>,
  executorFor: (jobs: number) => Executor,
  io: CommandIo,
): Promise<number> {
  const firstSeed = Number(values.get('first-seed') ?? io.today() * seedsPerDay);
  const folder = folderOf(String(values.get('out')));
  io.stdout(`starting at seed ${firstSeed}; reports, traces and shrunk plans go to ${folder}\n`);
  const reports: Report[] = [];
  const workloads = [...serviceNames, ...lifecycleNames];
  for (const [protocol, workload] of protocolNames.flatMap((name) => workloads.map((service) => [name, service] as const))) {
    const name = runName(protocol, workload);
    const run = { protocol, workload, 'first-seed': firstSeed, 'keep-going': true, shrink: true, 'trace-dir': folder };
    const report = await reportRun({ values: new Map<string, FlagValue>([...values, ...Object.entries(run)]) }, executorFor, io);
    reports.push(report);
    writeFileSync(join(folder, `${name}.json`), `${JSON.stringify(report, undefined, 2)}\n`);
    writeFileSync(join(folder, `${name}.txt`), reportText(report));
    io.stdout(`${runLines(name, report).join('\n')}\n`);
    if (report.verdict === 'interrupted') break;
  }
  return summary(reports, io);
}

function folderOf(out: string): string {
  if (out === '') return mkdtempSync(join(tmpdir(), 'quorate-campaign-'));
  mkdirSync(out, { recursive: true });
  return resolve(out);
}

function runLines(name: string, report: Report): readonly string[] {
  const { failures, speed } = report;
  return [
    `${name}: ${verdictLine(report)}, in ${duration(speed.wallSeconds)}`,
    ...failures.flatMap((failure) => failureLines(failure, report)),
  ];
}

function summary(reports: readonly Report[], { stdout }: CommandIo): number {
  const sum = (of: (report: Report) => number): number => reports.reduce((total, report) => total + of(report), 0);
  const isInterrupted = reports.at(-1)?.verdict === 'interrupted';
  const bad = reports.filter(({ verdict, seeds }) => seeds.failed > 0 || (verdict !== 'clean' && verdict !== 'interrupted'));
  const what = bad.length > 0 ? `NOT CLEAN: ${bad.length} of ${reports.length} runs` : isInterrupted ? 'interrupted' : 'clean';
  const seeds = `${sum((report) => report.seeds.done)} seeds, ${sum((report) => report.seeds.failed)} of them failed`;
  stdout(`${what}; ${seeds}; ${sum((report) => report.operations)} operations checked\n`);
  if (bad.length > 0) return 1;
  return isInterrupted ? 130 : 0;
}
