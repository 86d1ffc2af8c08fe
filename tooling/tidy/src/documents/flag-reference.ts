import { markdownTable } from './generated-sections.ts';

/** Returns what a command such as `quorate-kv backup` prints for `--help`. */
export type HelpOf = (command: string) => string;

/** How the store treats one of etcd's flags or feature gates. */
export interface EtcdFlag {
  readonly name: string;
  readonly handling: string;
  readonly reason?: string;
}

type Row = readonly [flag: string, defaultValue: string, meaning: string];

const services = ['quorate-kv', 'quorate-lock', 'quorate-health'];
/** They have most of the shared flags. Their sections name the exceptions. */
const nodeServices = ['quorate-table'];
const tools = ['quorate-sim', 'quorate-bench'];

/** Defaults that differ between machines, and what the page says instead. */
const machineDefaults: Readonly<Record<string, string>> = { '--jobs N': '', '--directory DIR': "the system's temporary folder" };

/** The heading of the flags that all services define identically. */
export const sharedFlagsHeading = 'All services';

/** A section for each command. The source is `--help`, which each program prints from its flag table. */
export function flagReference(helpOf: HelpOf): string {
  const [first = [], ...others] = services.map((service) => rowsOf(helpOf(service)));
  const shared = first.filter((row) => others.every((rows) => rows.some((other) => other.join() === row.join())));
  const sections = [section(`## ${sharedFlagsHeading}`, shared)];
  for (const program of [...services, ...nodeServices, ...tools]) {
    const help = helpOf(program);
    const own = rowsOf(help).filter((row) => !shared.some((other) => other.join() === row.join()));
    sections.push(section(`## ${program}`, own));
    const lacking = shared.filter(([flag]) => !rowsOf(help).some(([other]) => other === flag));
    if (nodeServices.includes(program) && lacking.length > 0)
      sections.push(`Of the flags of all services, it lacks ${lacking.map(([flag]) => `\`${flag}\``).join(', ')}.`);
    for (const [command] of help.matchAll(new RegExp(`(?<=^ +)${program} [a-z]+(?= )`, 'gmu')))
      sections.push(section(`### ${command}`, rowsOf(helpOf(command))));
  }
  return sections.join('\n\n');
}

/** etcd's flags, grouped by how the store treats them and why. */
export function etcdFlagReference(flags: readonly EtcdFlag[]): string {
  const namesOf = (some: readonly EtcdFlag[]): string =>
    [...new Set(some.map(({ name }) => `\`${name.replace('experimental-', '')}\``))].join(', ');
  const byReason = (handling: string): string => {
    const handled = flags.filter((flag) => flag.handling === handling);
    const reasons = [...new Set(handled.map(({ reason }) => reason))];
    const rows = reasons.map((reason) => [namesOf(handled.filter((flag) => flag.reason === reason)), prose(reason ?? '')]);
    return markdownTable(['Flags', 'Reason'], rows);
  };
  const honoured = namesOf(flags.filter(({ handling }) => handling === 'honoured'));
  return ['### Honoured', honoured, '### Ignored', byReason('ignored'), '### Refused', byReason('refused')].join('\n\n');
}

function section(heading: string, rows: readonly Row[]): string {
  if (rows.length === 0) return heading.startsWith('###') ? `${heading}\n\nThis command has no flags of its own.` : heading;
  const defaultOf = (flag: string, value: string): string => (value === '' ? '' : (machineDefaults[flag] ?? `\`${value}\``));
  const cells = rows.map(([flag, value, meaning]) => [`\`${flag}\``, defaultOf(flag, value), prose(meaning)]);
  return `${heading}\n\n${markdownTable(['Flag', 'Default', 'Meaning'], cells)}`;
}

/** The rows of a help text's table, whose columns are at least two spaces apart. */
function rowsOf(help: string): readonly Row[] {
  return [...help.matchAll(/^ {2}(--(?!help |version ).+)$/gmu)].map(([, line = '']) => {
    const [flag = '', ...rest] = line.split(/ {2,}/u);
    return [flag, rest.length > 1 ? (rest[0] ?? '') : '', rest.at(-1) ?? ''];
  });
}

/** Escapes plain text for Markdown, and sets flags as code unless they are part of a quoted command. */
function prose(text: string): string {
  return text
    .replaceAll(/[*<[]/gu, '\\$&')
    .replaceAll(/"[^"]*"|(?<![\w-])--[a-z][a-z\d-]*/gu, (found) => (found.startsWith('"') ? found : `\`${found}\``));
}
