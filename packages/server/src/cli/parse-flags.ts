import { editDistance, nearest } from '@quorate/interface';
import { deploymentVariables } from './deployment-defaults.ts';
import type { FlagDefinition } from './flag-table.ts';
import { configProblem, usageProblem } from './problem.ts';
import type { Problem } from './problem.ts';
import { asksForProtection, refuseProtection } from './protection-settings.ts';
import { readVariables } from './variables.ts';

/** The unparsed value of a flag, and its source. */
export interface GivenFlag {
  readonly text: string;
  /** The name of the flag in an error text: `--name` or `QUORATE_NAME`. */
  readonly source: string;
  readonly fromEnvironment: boolean;
  /** For an environment variable: its value with the original quotes and spaces. */
  readonly literal?: string;
  /** True if the value was imported from the configuration of the program that the service replaces, such as etcd. */
  readonly imported?: true;
}

/** The flags from the command line and the environment, before their values are validated. */
export interface GivenFlags {
  readonly values: ReadonlyMap<string, GivenFlag>;
  readonly asked: 'run' | 'help' | 'version';
  readonly problems: readonly Problem[];
  readonly warnings: readonly string[];
  /** Information for the log, such as settings that are ignored. */
  readonly notes?: readonly string[];
}

/** The arguments that a command line may contain besides the flags in the table. */
interface ForeignSyntax {
  readonly maxPositionals?: number;
  readonly foreignFlags?: readonly Pick<FlagDefinition, 'name' | 'kind'>[];
  readonly singleDash?: boolean;
  readonly meansUnset?: (name: string, text: string) => boolean;
}

interface ForeignArguments {
  readonly positionals: readonly string[];
  readonly foreign: ReadonlyMap<string, GivenFlag>;
}

/** The sources of flags. */
export interface FlagSources {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
}

/**
 * Parses `--flag value`, `--flag=value`, `--switch` and the variable `QUORATE_FLAG`; the command line takes precedence. It does
 * not throw, but lists all errors in `problems`.
 */
export function parseFlags(table: readonly FlagDefinition[], sources: FlagSources): GivenFlags {
  const { values, asked, problems, warnings } = parseFlagsWith(table, sources, {});
  return { values, asked, problems, warnings };
}

/** Like {@link parseFlags}, and also returns the arguments that belong to another program's syntax. */
export function parseFlagsWith(
  table: readonly FlagDefinition[],
  { argv, env }: FlagSources,
  syntax: ForeignSyntax,
): GivenFlags & ForeignArguments {
  const byName = new Map(table.map((flag) => [flag.name, flag]));
  const line = parseLine(byName, argv, syntax);
  const notes: string[] = [];
  const withoutUnset = (values: GivenFlags['values']): GivenFlags['values'] => {
    const kept = new Map<string, GivenFlag>();
    for (const [name, flag] of values) {
      if (syntax.meansUnset?.(name, flag.text) === true) notes.push(unsetNote(flag.source, flag.text));
      else kept.set(name, flag);
    }
    return kept;
  };
  const onLine = withoutUnset(line.values);
  const fromEnv = parseEnvironment(byName, env, onLine);
  return {
    values: new Map([...withoutUnset(fromEnv.values), ...onLine]),
    asked: line.asked,
    positionals: line.positionals,
    foreign: withoutUnset(line.foreign),
    problems: [...line.problems, ...fromEnv.problems],
    warnings: fromEnv.warnings,
    ...(notes.length > 0 && { notes }),
  };
}

/** Returns the log line for a value that stands for "not set". */
export function unsetNote(source: string, text: string): string {
  return `ignored: ${source}, because ${text === '' ? 'an empty value' : text} counts as not set`;
}

/** Returns the name of a flag's environment variable. */
export function variableOf(name: string): string {
  return `QUORATE_${name.toUpperCase().replaceAll('-', '_')}`;
}

type FlagsByName = ReadonlyMap<string, FlagDefinition>;

type ParsedLine = Omit<GivenFlags, 'warnings'> & ForeignArguments;

function parseLine(
  byName: FlagsByName,
  argv: readonly string[],
  { foreignFlags = [], maxPositionals = 0, singleDash = false, meansUnset }: ForeignSyntax,
): ParsedLine {
  const foreignByName = new Map(foreignFlags.map((flag) => [flag.name, flag]));
  const values = new Map<string, GivenFlag>();
  const foreign = new Map<string, GivenFlag>();
  const positionals: string[] = [];
  const problems: Problem[] = [];
  let asked: GivenFlags['asked'] = 'run';
  // Only known names gain a dash, so that a value such as -1 stays a value, and a flag never becomes the value of the one before it.
  const isKnown = (name = ''): boolean => byName.has(name) || foreignByName.has(name) || name === 'help' || name === 'version';
  const words = singleDash ? argv.map((word) => (isKnown(/^-([^=]*)/u.exec(word)?.[1]) ? `-${word}` : word)) : argv;
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? '';
    if (word === '--help' || word === '-h') asked = 'help';
    else if (word === '--version') asked = asked === 'help' ? 'help' : 'version';
    else if (!word.startsWith('-') && positionals.length < maxPositionals) positionals.push(word);
    else {
      const [head = '', ...rest] = word.split('=');
      const name = head.startsWith('--') ? head.slice(2) : '';
      const flag = byName.get(name) ?? foreignByName.get(name);
      if (flag === undefined) {
        problems.push(unknownFlag(byName, head));
        // The value of an unknown flag must not be reported as a second mistake.
        const follows = words[i + 1];
        if (head.startsWith('-') && rest.length === 0 && follows?.startsWith('-') === false) i++;
        continue;
      }
      let text: string | undefined = rest.length > 0 ? rest.join('=') : undefined;
      if (text === undefined && flag.kind === 'switch') text = 'true';
      if (text === undefined && words[i + 1]?.startsWith('--') === false) text = words[++i];
      const isOwn = byName.has(name);
      if (isOwn && text === '' && meansUnset?.(name, text) !== true) text = undefined;
      const problem =
        text === undefined && flag.kind === 'switch'
          ? usageProblem('E_FLAG_VALUE', `${head} needs a value after "=". Use ${head}=true or ${head}=false.`)
          : takeValue(isOwn ? values : foreign, head, text);
      if (problem !== undefined) problems.push(problem);
    }
  }
  return { values, foreign, positionals, asked, problems };
}

function takeValue(values: Map<string, GivenFlag>, source: string, text: string | undefined): Problem | undefined {
  const name = source.slice(2);
  if (text === undefined) return usageProblem('E_FLAG_VALUE', `${source} needs a value. Use ${source} VALUE or ${source}=VALUE.`);
  if ((values.get(name)?.text ?? text) !== text)
    return usageProblem('E_FLAG_TWICE', `${source} is given twice. Keep one of them.`);
  values.set(name, { text, source, fromEnvironment: false });
  return undefined;
}

function unknownFlag(byName: FlagsByName, word: string): Problem {
  if (!word.startsWith('-')) {
    return usageProblem('E_ARGUMENT', `unexpected argument ${JSON.stringify(word)}. Flags begin with two dashes; see --help.`);
  }
  if (word === '--help' || word === '--version') {
    return usageProblem('E_FLAG_VALUE', `${word} takes no value. Use ${word} on its own.`);
  }
  const close = nearest(word.replace(/^-+/u, ''), [...byName.keys(), 'help', 'version']);
  const advice = close === undefined ? 'See --help.' : `Did you mean --${close}?`;
  return usageProblem('E_FLAG_UNKNOWN', `unknown flag ${word}. ${advice}`);
}

function parseEnvironment(byName: FlagsByName, env: FlagSources['env'], onLine: GivenFlags['values']): Omit<GivenFlags, 'asked'> {
  const values = new Map<string, GivenFlag>();
  const problems: Problem[] = [];
  const warnings: string[] = [];
  const names = new Map([...byName.keys()].map((name) => [variableOf(name), name]));
  for (const found of readVariables(env, variableOf(''))) {
    const { name: variable, text, literal, leftover, hasExport } = found;
    if (deploymentVariables.includes(variable)) continue;
    const name = names.get(variable);
    if (name !== undefined) {
      const cause = hasExport ? 'has no effect, because "export" is part of its name' : leftover;
      if (!hasExport) values.set(name, { text, source: variable, fromEnvironment: true, literal });
      if (cause === undefined || onLine.has(name)) continue;
      // The problem counts only at a first start. Earlier versions accepted such a variable, so a directory that they created
      // with it must still start, unless it would then lack a protection.
      const advice = `Correct the line that sets it, or pass the value as --${name}.`;
      const problem = configProblem('E_FLAG_VALUE', `${variable} ${cause}. ${advice}`);
      problems.push(hasExport && asksForProtection(found) ? problem : { ...problem, onlyFirstStart: true });
      warnings.push(`${variable} ${cause}`);
      continue;
    }
    const close = nearest(variable, names.keys());
    if (close !== undefined && isTypo(variable, close)) {
      problems.push(configProblem('E_ENV_UNKNOWN', `unknown variable ${variable}. Did you mean ${close}?`));
    } else if (asksForProtection(found)) problems.push(...refuseProtection([found], 'The flags of this service are in --help'));
    else warnings.push(`${variable} is not a variable of Quorate and has no effect`);
  }
  return { values, problems, warnings };
}

/**
 * Returns true if an unknown variable is close enough to a known one to be a typo. The bar is strict because other programs set
 * such variables: Kubernetes sets QUORATE_PORT for a service called quorate, which is not far from QUORATE_CORS.
 */
function isTypo(variable: string, close: string): boolean {
  const ownLetters = variable.length - variableOf('').length;
  return editDistance(variable, close) <= Math.min(2, ownLetters / 3);
}
