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

/** The flags that the section with this title describes. */
interface Table {
  readonly title: string;
  readonly rows: readonly Row[];
}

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
  const shared = first.filter((row) => others.every((rows) => includes(rows, row)));
  const tables: Table[] = [{ title: sharedFlagsHeading, rows: shared }];
  const parts = [`## ${sharedFlagsHeading}`, tableText(shared, [])];
  const add = (title: string, rows: readonly Row[], sources: readonly Table[]): void => {
    const own = rows.filter((row) => !sources.some((source) => includes(source.rows, row)));
    parts.push(tableText(own, tables), ...sources.map((source) => referenceTo(source, rows)));
    tables.push({ title, rows: own });
  };
  for (const program of [...services, ...nodeServices, ...tools]) {
    const help = helpOf(program);
    const rows = rowsOf(help);
    const own = rows.filter((row) => !includes(shared, row));
    parts.push(`## ${program}`);
    add(program, own, []);
    const lacking = shared.filter(([flag]) => !rows.some(([other]) => other === flag));
    if (nodeServices.includes(program) && lacking.length > 0)
      parts.push(`Of the flags of all services, it lacks ${lacking.map(([flag]) => `\`${flag}\``).join(', ')}.`);
    // A program's section keeps a row for each of its flags, because the check of quoted commands reads them there.
    const isSource = ({ title }: Table): boolean =>
      title.startsWith(program) || (title === sharedFlagsHeading && !tools.includes(program));
    for (const [command] of help.matchAll(new RegExp(`(?<=^ +)${program} [a-z][a-z-]*(?= )`, 'gmu'))) {
      const flags = rowsOf(helpOf(command));
      parts.push(`### ${command}`, flags.length === 0 ? 'This command has no flags of its own.' : '');
      add(command, flags, tables.filter(isSource));
    }
  }
  return parts.filter((part) => part !== '').join('\n\n');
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

function includes(rows: readonly Row[], row: Row): boolean {
  return rows.some((other) => other.join() === row.join());
}

function linkTo({ title }: Table): string {
  return `[${title.replace(sharedFlagsHeading, 'all services')}](#${title.toLowerCase().replaceAll(' ', '-')})`;
}

/** Names those of `rows` that an earlier table describes. Empty if there are none. */
function referenceTo(source: Table, rows: readonly Row[]): string {
  const names = rows.filter((row) => includes(source.rows, row)).map(([flag]) => `\`${flag.replace(/ .*/u, '')}\``);
  return names.length === 0 ? '' : `As for ${linkTo(source)}: ${names.join(', ')}.`;
}

/** A meaning that an earlier table gives for the same flag becomes a link, if that is shorter. Empty if there are no rows. */
function tableText(rows: readonly Row[], earlier: readonly Table[]): string {
  const cells = rows.map(([flag, value, meaning]) => {
    const source = earlier.find((table) => table.rows.some((other) => other[0] === flag && other[2] === meaning));
    const link = source === undefined ? undefined : `as for ${linkTo(source)}`;
    const text = link !== undefined && link.length < meaning.length ? link : prose(meaning);
    return [`\`${flag}\``, value === '' ? '' : (machineDefaults[flag] ?? `\`${value}\``), text];
  });
  return rows.length === 0 ? '' : markdownTable(['Flag', 'Default', 'Meaning'], cells);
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
