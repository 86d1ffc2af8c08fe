import { flagHelp } from '../cli/flag-help.ts';
import type { FlagDefinition } from '../cli/flag-table.ts';
import { variableOf } from '../cli/parse-flags.ts';
import type { FlagSources } from '../cli/parse-flags.ts';
import { findSubcommand, versionLine } from '../cli/subcommands.ts';
import { keepHangupIgnored } from '../service/hangup.ts';
import { StartError } from '../service/start-failures.ts';
import { CommandError, fileError, isCommandError } from './command-error.ts';

/** A subcommand that a service's program runs instead of a member: `PROGRAM NAME PATH [flags]`. */
export interface OfflineCommand {
  /** The placeholder for the path in `--help`, such as `FILE`. */
  readonly argument: string;
  readonly description: string;
  readonly flags: readonly FlagDefinition[];
  readonly notes: readonly string[];
  /** Loads the subcommand's code on demand, so that a running member does not load it. */
  readonly load: () => Promise<(path: string, argv: readonly string[], print: (line: string) => void) => Promise<void>>;
}

/** The environment and the output streams of a subcommand. Default: those of the process. */
interface Output {
  readonly env?: FlagSources['env'] | undefined;
  readonly stdout?: ((text: string) => void) | undefined;
  readonly stderr?: ((text: string) => void) | undefined;
}

/** Returns the usage line of each subcommand, for `--help`. */
export function usagesOf(commands: Readonly<Record<string, OfflineCommand>>): string[] {
  return Object.entries(commands).map(
    ([word, { argument, description }]) => `${`${word} ${argument} [flags]`.padEnd(20)}  ${description}`,
  );
}

/**
 * Runs the subcommand that the first argument names, and resolves with its exit code once its output is flushed. Returns undefined if the
 * first argument names none.
 */
export function runSubcommand(
  program: { readonly name: string; readonly version: string },
  commands: Readonly<Record<string, OfflineCommand>>,
  argv: readonly string[],
  output: Output = {},
): Promise<number> | undefined {
  const found = findSubcommand(commands, argv);
  if (found === undefined) return undefined;
  if (!found.rest.includes('--version')) return runCommand(`${program.name} ${found.name}`, found.command, found.rest, output);
  if (output.stdout === undefined) process.stdout.write(versionLine(program));
  else output.stdout(versionLine(program));
  return Promise.resolve(0);
}

async function runCommand(name: string, command: OfflineCommand, argv: readonly string[], output: Output): Promise<number> {
  const { argument, description, flags, notes, load } = command;
  const stdout = output.stdout ?? ((text): void => void process.stdout.write(text));
  const stderr = output.stderr ?? ((text): void => void process.stderr.write(text));
  const usage = `${name} ${argument}`;
  const [path = '', ...rest] = argv;
  // A reader such as `head` may close the pipe early. That must not abort the subcommand halfway.
  if (output.stdout === undefined) process.stdout.on('error', () => undefined);
  try {
    if (argv.includes('--help') || argv.includes('-h')) stdout(flagHelp({ name: usage, description, notes }, flags));
    else if (/^(?:-|$)/u.test(path)) throw new CommandError('E_ARGUMENT', `${argument} is missing. Usage: ${usage} [flags]`, 64);
    else {
      keepHangupIgnored();
      // A restore reads a member's flags, and their variables with them.
      if (!name.endsWith(' restore')) for (const note of ignoredVariables(flags, rest, output.env ?? process.env)) stderr(note);
      const run = await load();
      await run(path, rest, (line) => stdout(`${line}\n`));
    }
    return 0;
  } catch (error) {
    const { message, exit } = explained(error as Error);
    stderr(`${message}\n`);
    return exit;
  } finally {
    for (const stream of [process.stdout, process.stderr]) await new Promise((resolve) => void stream.write('', resolve));
  }
}

function ignoredVariables(flags: readonly FlagDefinition[], argv: readonly string[], env: FlagSources['env']): string[] {
  return flags
    .filter(({ name }) => Boolean(env[variableOf(name)]) && !argv.some((word) => word.split('=')[0] === `--${name}`))
    .map(({ name }) => `ignored: ${variableOf(name)}, because this subcommand reads only the flag --${name}\n`);
}

function explained(error: Error): CommandError {
  if (isCommandError(error)) return error;
  if (error instanceof StartError) return new CommandError(error.failure.code, error.failure.text, error.failure.exit);
  return fileError(error) ?? new CommandError('E_INTERNAL', error.stack ?? error.message, 70);
}
