import type { Executor } from '../campaign/task.ts';
import { loadConfig } from '../config.ts';
import { benchSystems, ownSystems } from '../view/bench-systems.ts';
import { campaignCommand } from './campaign-command.ts';
import { checkCommand } from './check-command.ts';
import type { CommandInput, CommandIo } from './command-io.ts';
import { parseCommandLine } from './command-line.ts';
import { valuesWithConfig } from './config-values.ts';
import { mergeCommand } from './merge-command.ts';
import { replayCommand } from './replay-command.ts';
import { runCommand } from './run-command.ts';
import { shrinkCommand } from './shrink-command.ts';
import { viewCommand } from './view-command.ts';

const usage = 64;

/** Runs a command line. Returns the exit code. */
export async function simProgram(
  argv: readonly string[],
  executorFor: (jobs: number) => Executor,
  io: CommandIo,
): Promise<number> {
  const line = parseCommandLine(argv, io.version);
  const refuse = (problems: readonly string[], exit: number): number => {
    for (const problem of problems) io.stderr(`${problem}\n`);
    return exit;
  };
  if (line.kind === 'print') {
    io.stdout(line.text);
    return 0;
  }
  if (line.kind === 'error') return refuse(line.problems, usage);
  if (line.kind === 'campaign') return campaignCommand(line.values, executorFor, io);
  if (line.kind === 'check') return checkCommand(line, executorFor, io);
  if (line.kind === 'merge') return mergeCommand(line.values, line.files, io);
  let input: CommandInput = { values: line.values };
  if (line.given.has('config')) {
    const path = String(line.values.get('config'));
    const isPlayground = line.kind === 'view' && [...line.given].every((flag) => flag === 'config' || flag === 'port');
    const systems = isPlayground ? await benchSystems(path) : undefined;
    if (systems !== undefined) {
      const lanes = { path, names: ownSystems(systems) };
      return viewCommand({ ...input, given: line.given, run: line.files[0], systems: lanes }, executorFor, io);
    }
    const config = await loadConfig(path);
    if ('problem' in config) return refuse([config.problem], config.exit);
    const values = valuesWithConfig(line, config);
    if (typeof values === 'string') return refuse([values], usage);
    input = { values, config };
  }
  for (const note of ignoredFlags(line, input.values)) io.stderr(`ignored: ${note}\n`);
  if (line.kind === 'run') return runCommand(input, executorFor, io);
  if (line.kind === 'view') return viewCommand({ ...input, given: line.given, run: line.files[0] }, executorFor, io);
  return line.kind === 'replay' ? replayCommand(input, io) : shrinkCommand(input, executorFor, io);
}

/** Names the given flags that have no effect, each with the reason. */
function ignoredFlags({ kind, given }: { kind: string; given: ReadonlySet<string> }, values: CommandInput['values']): string[] {
  if (kind === 'run')
    return given.has('shrink-runs') && values.get('shrink') !== true ? ['--shrink-runs, because --shrink is not set'] : [];
  const replaced = given.has('seed') ? [] : ['protocol', 'seconds'].filter((flag) => given.has(flag));
  return replaced.map((flag) => `--${flag}, because without --seed the config's replay selects the run`);
}
