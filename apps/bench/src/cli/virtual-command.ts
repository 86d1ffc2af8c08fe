import { setImmediate } from 'node:timers/promises';
import type { FlagValue } from '@quorate/server/service';
import type { BenchRun } from '../measure/bench-run.ts';
import { ChildProcesses, Interrupted } from '../measure/child-processes.ts';
import type { ReportSource } from '../report/report-source.ts';
import type { Comparison } from '../studies/simulated/compare-simulated.ts';
import { Refusal } from '../studies/virtual/study.ts';
import type { CommandIo } from './command-io.ts';
import { filesExit, interruptedExit } from './exit-codes.ts';
import { ProgressBar } from './progress-bar.ts';
import { provenanceOf } from './provenance.ts';
import { unwritableFiles } from './run-command.ts';
import { writeReport } from './write-report.ts';

type Run = Pick<BenchRun, 'children' | 'progress'>;
type Results = Required<Pick<ReportSource, 'study' | 'simulated' | 'simulatedSystems'>>;

/** Runs a command in virtual time, and writes its report. Returns the exit code, or rejects with a `Refusal`. */
export async function virtualCommand<Kind extends keyof Results>(
  { argv, values, io }: { argv: readonly string[]; values: ReadonlyMap<string, FlagValue>; io: CommandIo },
  kind: Kind,
  measure: (run: Run) => Promise<Results[Kind]>,
): Promise<number> {
  const unwritable = unwritableFiles(values);
  if (unwritable.length > 0) throw new Refusal(unwritable.join('\n'), filesExit);
  const provenance = provenanceOf(argv, values);
  const run = { children: new ChildProcesses(), progress: new ProgressBar(io) };
  const removeHandlers = io.onInterrupt(() => run.children.interrupt());
  try {
    const found: Results[keyof Results] = await measure(run).finally(() => run.progress.end());
    const result = { ...found, provenance };
    if (!writeReport({ [kind]: result }, result, values, io)) return filesExit;
    if (run.children.interrupted) return interruptedExit;
    return found.leftOut?.some(({ fault }) => fault !== undefined) === true ? 1 : 0;
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    io.stderr(`The ${kind === 'study' ? kind : 'comparison'} was interrupted, so there is no report.\n`);
    return interruptedExit;
  } finally {
    removeHandlers();
  }
}

/** Runs a comparison of about `seconds` in this process. Rejects with `Interrupted`. */
export async function runSteps<Result>({ children, progress }: Run, steps: Comparison<Result>, seconds: number): Promise<Result> {
  progress.expect(1, seconds);
  progress.begin('the protocols in virtual time');
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) {
    // Yield between trials, so that signal handlers can run.
    await setImmediate();
    if (children.interrupted) throw new Interrupted('the command was interrupted');
  }
  progress.done();
  return step.value;
}
