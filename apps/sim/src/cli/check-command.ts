import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ProgressDisplay } from '@quorate/server/internal';
import type { Executor } from '../campaign/task.ts';
import { checkText, failureLines, neverChecked, verdictOf } from '../check/check-report.ts';
import type { CheckFailure, CheckReport } from '../check/check-report.ts';
import type { CoreSource, Finding, Survey } from '../check/check-task.ts';
import { Checker } from '../check/checker.ts';
import { nameOf, runNamed, runText } from '../check/named-runs.ts';
import { stagesOf } from '../check/stages.ts';
import { exitCodeOf, shellWord } from '../report/report.ts';
import { runName } from '../services.ts';
import type { CommandInput, CommandIo } from './command-io.ts';

/** The report shows this many of the last lines of a trace. */
const shownLines = 12;

interface CheckContext extends CommandInput {
  readonly source: CoreSource;
  readonly checker: Checker;
  readonly survey: Survey;
  readonly io: CommandIo;
}

/** `quorate-sim check`: runs a core through the suites, the exploration and the simulator. Returns the exit code. */
export async function checkCommand(
  { values }: CommandInput,
  executorFor: (jobs: number) => Executor,
  io: CommandIo,
): Promise<number> {
  const parts = String(values.get('parts'));
  if (parts !== '' && !existsSync(parts)) return refuse(io, `E_FILE: there is no file ${resolve(parts)}. Correct --parts.`, 74);
  const source = parts === '' ? { protocol: String(values.get('protocol')) } : { parts };
  const executor = executorFor(Number(values.get('jobs')));
  const removeHandler = io.onInterrupt(() => void executor.close());
  try {
    const checker = new Checker(source, executor);
    const answer = await checker.perform({ kind: 'survey' });
    if (answer === undefined) return 130;
    const { survey, problem, finding } = answer;
    if (survey === undefined) return refuse(io, problem ?? `E_PARTS: --parts ${parts} cannot be loaded: ${finding?.text}`, 65);
    const context = { values, source, checker, survey, io };
    if (values.get('repeat') !== '') return await repeat(context);
    const report = await reportCheck(context);
    const json = `${JSON.stringify(report, undefined, 2)}\n`;
    io.stdout(values.get('json') === true ? json : checkText(report));
    if (values.get('report') !== '') writeFileSync(String(values.get('report')), json);
    return exitCodeOf(report);
  } finally {
    removeHandler();
    await executor.close();
  }
}

function refuse({ stderr }: CommandIo, problem: string, exit: number): number {
  stderr(`${problem}\n`);
  return exit;
}

async function reportCheck(context: CheckContext): Promise<CheckReport> {
  const { values, checker, survey, io } = context;
  const { stderr, isTerminal, wallMs, cpuMs } = io;
  const [beganMs, beganCpuMs] = [wallMs(), cpuMs()];
  const display = new ProgressDisplay({ stderr, isTerminal, nowMs: wallMs, intervalMs: isTerminal ? 100 : 10_000 });
  const effort = Number(values.get('effort'));
  const found = await checker.search(stagesOf(effort), survey, () => {
    const { results } = checker;
    const position = results.findIndex(({ done, steps }) => done < steps);
    const { title, done, steps } = results[position] ?? {};
    if (title !== undefined)
      display.update(() => `stage ${position + 1} of ${results.length}, ${title}: ${done}/${steps}`, title);
  });
  const shortest =
    found && (await checker.shorten(found, (runs) => display.update(() => `shrinking a failure: run ${runs}`, 'shrink')));
  const failure = shortest && { stage: found.stage, ...(await explained(shortest, context)) };
  display.clear();
  return {
    verdict: failure === undefined ? verdictOf(checker.results) : 'violations',
    protocol: survey.protocol,
    effort,
    stages: checker.results,
    // Threads finish in any order, which must not show in the report.
    notChecked: [...[...checker.notChecked].toSorted(), ...neverChecked],
    ...(failure && { failure }),
    cpuSeconds: (cpuMs() - beganCpuMs) / 1000,
    wallSeconds: (wallMs() - beganMs) / 1000,
  };
}

/** Repeats the run of a finding for its trace, and adds the commands that lead to it. */
async function explained(
  finding: Finding,
  { values, source, checker, survey }: CheckContext,
): Promise<Omit<CheckFailure, 'stage'>> {
  const { property, text, run } = finding;
  if (run === undefined) return { property, text };
  const asked = String(values.get('trace-dir'));
  const folder = asked === '' ? mkdtempSync(join(tmpdir(), 'quorate-sim-')) : resolve(asked);
  mkdirSync(folder, { recursive: true });
  const base = join(folder, runName(survey.protocol, 'check'));
  const planPath = `${base}.plan.json`;
  const name = nameOf(run, finding, survey.protocol, planPath);
  const again = await checker.perform(run, true);
  const differs = again !== undefined && again.finding?.property !== property;
  const warning = '\nA second run differed. A core must not use the clock, Math.random or variables that its members share.';
  const partsFlag = 'parts' in source ? ` --parts ${shellWord(source.parts)}` : '';
  const failure = {
    property,
    text: differs ? text + warning : text,
    run: runText(run),
    reproduce: `npx quorate-sim check${partsFlag || ` --protocol ${survey.protocol}`} --repeat ${shellWord(name)}`,
    ...(run.kind === 'plan' &&
      finding.hangs !== true && { view: `npx quorate-sim view${partsFlag} --plan ${shellWord(planPath)}` }),
  };
  if (again?.trace === undefined) return failure;
  writeFileSync(`${base}.trace`, again.trace);
  // A violation that the final checks of a simulation find has nothing to do with its last events.
  const showsEnd = run.kind === 'case' || run.kind === 'faults';
  return {
    ...failure,
    trace: `${base}.trace`,
    ...(showsEnd && { lastLines: again.trace.trimEnd().split('\n').slice(-shownLines) }),
  };
}

/** Performs the one run that `--repeat` names, and prints its trace. */
async function repeat({ values, checker, survey, io }: CheckContext): Promise<number> {
  const run = runNamed(String(values.get('repeat')), survey.protocol);
  if ('problem' in run) return refuse(io, run.problem, run.exit);
  const answer = await checker.perform(run, true);
  if (answer === undefined) return 130;
  const { problem, finding, trace = '', notChecked = [] } = answer;
  if (problem !== undefined) return refuse(io, problem, 64);
  io.stdout(trace);
  if (finding === undefined) {
    io.stderr(`${['This run broke no property. Nothing else was checked.', ...notChecked].join('\nnot checked: ')}\n`);
    return 0;
  }
  io.stderr(`${failureLines({ property: finding.property, text: finding.text }).join('\n')}\n`);
  return 1;
}
