import { nearest } from '@quorate/interface';
import { flagHelp } from './flag-help.ts';
import type { FlagDefinition } from './flag-table.ts';
import { type GivenFlags, parseFlagsWith } from './parse-flags.ts';

/** The flags and help texts of one subcommand. */
export interface Subcommand {
  /** One line that says what the subcommand does. */
  readonly description: string;
  readonly flags: readonly FlagDefinition[];
  /** The placeholder in `--help` for arguments that are not flags, such as `FILE…`. Default: such arguments are refused. */
  readonly operands?: string;
  /** The lines that `--help` prints below the table of flags. */
  readonly notes: readonly string[];
}

/** A program that is called as `PROGRAM SUBCOMMAND [flags]`. */
export interface SubcommandProgram<Name extends string> {
  readonly name: string;
  readonly version: string;
  /** The first line of the program's `--help`, after its name. */
  readonly description: string;
  readonly commands: Readonly<Record<Name, Subcommand>>;
  /** The lines that the program's `--help` prints below the list of subcommands. */
  readonly notes: readonly string[];
}

/** What a command line asks for: to run a subcommand, to print the help or the version, or nothing because it is invalid. */
export type SubcommandLine<Name extends string> =
  | { readonly kind: 'run'; readonly name: Name; readonly given: GivenFlags; readonly operands?: readonly string[] }
  | { readonly kind: 'print'; readonly text: string }
  | { readonly kind: 'error'; readonly problems: readonly string[] };

/**
 * Selects the subcommand that the first argument names, parses its flags, and answers `--help` and `--version`. A missing or unknown
 * subcommand gives the problem `E_COMMAND`. The caller checks the values with `flagValues` and reports `given.problems`.
 *
 * Environment variables are ignored, so that the command line alone reproduces a run.
 */
export function parseSubcommand<Name extends string>(
  program: SubcommandProgram<Name>,
  argv: readonly string[],
): SubcommandLine<Name> {
  const version = { kind: 'print', text: versionLine(program) } as const;
  const [word] = argv;
  if (word === '--help' || word === '-h' || word === 'help') return { kind: 'print', text: programHelp(program) };
  if (word === '--version') return version;
  const found = findSubcommand(program.commands, argv);
  if (found === undefined)
    return { kind: 'error', problems: [`E_COMMAND: ${unknownCommand(word, Object.keys(program.commands))}`] };
  const { name, command, rest } = found;
  const syntax = { maxPositionals: command.operands === undefined ? 0 : Infinity };
  const { positionals, foreign: _, ...given } = parseFlagsWith(command.flags, { argv: rest, env: {} }, syntax);
  if (given.asked === 'version') return version;
  if (given.asked === 'run') return { kind: 'run', name, given, ...(positionals.length > 0 && { operands: positionals }) };
  return { kind: 'print', text: flagHelp({ ...command, name: `${program.name} ${name}` }, command.flags) };
}

/** Returns the subcommand that the first argument names, with the remaining arguments, or undefined if it names none. */
export function findSubcommand<Name extends string, Command>(
  commands: Readonly<Record<Name, Command>>,
  [word = '', ...rest]: readonly string[],
): { readonly name: Name; readonly command: Command; readonly rest: readonly string[] } | undefined {
  return Object.hasOwn(commands, word) ? { name: word as Name, command: commands[word as Name], rest } : undefined;
}

/** Returns the output of `--version`. */
export function versionLine({ name, version }: { readonly name: string; readonly version: string }): string {
  return `${name} ${version}\n`;
}

function unknownCommand(word: string | undefined, names: readonly string[]): string {
  if (word === undefined) return `no command was given. Use ${names.join(', ')}, or --help.`;
  const close = nearest(word, names);
  return `unknown command ${JSON.stringify(word)}. ${close === undefined ? `Use one of ${names.join(', ')}.` : `Did you mean ${close}?`}`;
}

function programHelp<Name extends string>({ name, description, commands, notes }: SubcommandProgram<Name>): string {
  const width = Math.max(...Object.keys(commands).map((word) => word.length));
  const lines = Object.entries<Subcommand>(commands).map(
    ([word, command]) => `  ${name} ${word.padEnd(width)} ${command.description}`,
  );
  return [`${name}: ${description}`, '', ...lines, '', ...notes, ''].join('\n');
}
