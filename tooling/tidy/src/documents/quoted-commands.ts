import { sharedFlagsHeading } from './flag-reference.ts';
import { type Finding, isCode, lineAt, type SourceFile } from '../source-file.ts';

const pages =
  /^(?:README\.md|\.changeset\/README\.md|CONTRIBUTING\.md|SECURITY\.md|tests\/README\.md|docs\/.+\.md|(?:packages|apps|tests\/support|tests|tooling)\/[^/]+\/[^/]+\.md)$/u;
/** A shell block, or code within a line. */
const shown = /(?<=^```sh\n)[\s\S]*?(?=^```$)|`[^`\n]+`/gmu;
/** The flags that every command has. */
const common = ['help', 'version'];
const flagPage = 'docs/reference/flags.md';
/** These pages tell their readers that they need pnpm. */
const pagesWithPnpm = new Set(['CONTRIBUTING.md', 'docs/guides/publishing.md']);
const services = new Set(['kv', 'lock', 'health', 'table']);

/** The names that commands in documents may use. */
interface Known {
  readonly scripts: Readonly<Record<string, string>>;
  readonly paths: ReadonlySet<string>;
  /** The flags of each app's command. */
  readonly flags: ReadonlyMap<string, ReadonlySet<string>>;
}

/** Checks that the commands in documents exist: npm scripts, programs with their flags, environment variables, and files for Node. */
export function quotedCommands(files: readonly SourceFile[]): readonly Finding[] {
  const manifest = files.find(({ path }) => path === 'package.json')?.text ?? '{}';
  const { scripts = {} } = JSON.parse(manifest) as { readonly scripts?: Readonly<Record<string, string>> };
  const known: Known = { scripts, paths: new Set(files.map(({ path }) => path)), flags: flagsOf(files) };
  const variables = variablesOf(files, known);
  const findings: Finding[] = [];
  for (const { path, text } of files.filter((file) => pages.test(file.path))) {
    const report = (offset: number, message: string): void => void findings.push({ path, line: lineAt(text, offset), message });
    for (const block of text.matchAll(shown))
      for (const [offset, command] of commandsOf(block[0]))
        for (const problem of problemsOf(command, path, known)) report(block.index + offset, `\`${command.trim()}\`: ${problem}`);
    for (const { 0: name, index } of text.matchAll(/\bQUORATE_[A-Z_]+\b/gu))
      if (!variables.has(name)) report(index, `${name}: there is no such flag or variable`);
  }
  return findings;
}

function problemsOf(command: string, page: string, { scripts, paths, flags }: Known): readonly string[] {
  const problems: string[] = [];
  if (/(?:^|\s)pnpm\s/u.test(command) && !pagesWithPnpm.has(page)) problems.push('use npm or npx: readers do not have pnpm');
  const [, script] = /(?:^|\s)npm (?:run )?((?<=run )[\w:-]+|start|test)(?=\s|$)/u.exec(command) ?? [];
  if (script !== undefined && scripts[script] === undefined) problems.push(`package.json has no script "${script}"`);
  const [, program] = /(?:^|\s)node ([\w.-]+\/[\w./-]+\.mjs)/u.exec(command) ?? [];
  // A path that begins with two dots is outside the checkout.
  if (program !== undefined && !program.startsWith('../') && !paths.has(program)) problems.push(`there is no ${program}`);
  const [, app] = /quorate-([a-z]+)(?:\.mjs)?(?=\s|$)/u.exec(command) ?? [];
  // For kubectl, such a word is the name of an object.
  if (app === undefined || /^\s*kubectl create /u.test(command)) return problems;
  const own = flags.get(app);
  if (own === undefined) problems.push(`there is no command quorate-${app}`);
  for (const [, flag = ''] of command.matchAll(/\s--([a-z][a-z\d-]*)/gu))
    if (own?.has(flag) === false) problems.push(`quorate-${app} has no flag --${flag}`);
  return problems;
}

/**
 * The single commands of a block with their positions. A backslash at the end of a line continues the command, and comments are removed.
 */
function* commandsOf(block: string): Iterable<readonly [number, string]> {
  const joined = block.replaceAll('\\\n', '  ').replaceAll('`', '');
  for (const match of joined.matchAll(/[^\n;|&]+/gu)) yield [match.index, match[0].replace(/(?:^|\s)#.*$/u, '')];
}

/** The flags of every app and its subcommands, taken from the generated flag reference. */
function flagsOf(files: readonly SourceFile[]): ReadonlyMap<string, ReadonlySet<string>> {
  const sections = (files.find(({ path }) => path === flagPage)?.text ?? '').split(/^## /mu);
  const namesIn = (section: string): readonly string[] => section.match(/(?<=^\|`--)[a-z\d-]+/gmu) ?? [];
  const shared = sections.filter((section) => section.startsWith(sharedFlagsHeading)).flatMap(namesIn);
  const tables = new Map<string, Set<string>>();
  for (const section of sections) {
    const [, app] = /^quorate-([a-z]+)\n/u.exec(section) ?? [];
    if (app !== undefined) tables.set(app, new Set([...common, ...namesIn(section), ...(services.has(app) ? shared : [])]));
  }
  return tables;
}

/** The environment variable of each flag, and variables that occur in the code. */
function variablesOf(files: readonly SourceFile[], { flags }: Known): ReadonlySet<string> {
  const named = files.filter(isCode).flatMap(({ text }) => text.match(/\bQUORATE_[A-Z_]+\b/gu) ?? []);
  const ofFlags = [...flags.values()]
    .flatMap((all) => [...all])
    .map((flag) => `QUORATE_${flag.toUpperCase().replaceAll('-', '_')}`);
  return new Set([...named, ...ofFlags]);
}
