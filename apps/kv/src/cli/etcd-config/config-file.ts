import { createRequire } from 'node:module';
import { readTextFile } from '@quorate/server/service';
import { findLeftoverSyntax, nearest } from '@quorate/server/internal';
import type { FlagDefinition, ImportedValue } from '@quorate/server/service';
import type { EtcdValues, Findings } from './findings.ts';
import { etcdFlags } from './flag-table.ts';
import type * as Yaml from 'yaml';

const require = createRequire(import.meta.url);

const securityKeys = [
  'cert-file',
  'key-file',
  'client-cert-file',
  'client-key-file',
  'client-cert-auth',
  'trusted-ca-file',
  'auto-tls',
];

/** Maps the keys of etcd's config file that are nested, or named unlike their flag, to that flag. */
const flagsByKey: ReadonlyMap<string, string> = new Map([
  ...securityKeys.map((key) => [`client-transport-security.${key}`, key] as const),
  ...securityKeys.map((key) => [`peer-transport-security.${key}`, `peer-${key}`] as const),
  ['client-transport-security.allowed-hostname', 'client-cert-allowed-hostname'],
  ['peer-transport-security.allowed-hostname', 'peer-cert-allowed-hostname'],
  ['peer-transport-security.allowed-cn', 'peer-cert-allowed-cn'],
  ['peer-transport-security.skip-client-san-verification', 'peer-skip-client-san-verification'],
  ['socket-options.reuse-port', 'socket-reuse-port'],
  ['socket-options.reuse-address', 'socket-reuse-address'],
  ['experimental-snapshot-catch-up-entries', 'experimental-snapshot-catchup-entries'],
]);

/** Reads etcd's YAML config file. A key may name one of etcd's flags or one of ours. An empty value counts as not set. */
export function readEtcdConfigFile(file: ImportedValue, table: readonly FlagDefinition[], findings: Findings): EtcdValues {
  const content = readTextFile(file.text);
  if ('bad' in content) {
    findings.refuse('E_CONFIG_FILE', `${file.origin} names ${file.text}, which ${content.bad}.`);
    return new Map();
  }
  return new ConfigFile(file.text, table, findings).read(content.text);
}

class ConfigFile {
  // The parser is loaded on demand, because it has dozens of modules and most members have no config file.
  private readonly yaml = require('yaml') as typeof Yaml;
  private readonly lines = new this.yaml.LineCounter();
  private readonly values: EtcdValues = new Map();
  private readonly path: string;
  private readonly names: ReadonlySet<string>;
  private readonly integers: ReadonlySet<string>;
  private readonly findings: Findings;

  constructor(path: string, table: readonly FlagDefinition[], findings: Findings) {
    this.path = path;
    this.names = new Set([...etcdFlags.keys(), ...table.map(({ name }) => name)].filter((name) => name !== 'config-file'));
    this.integers = new Set(table.filter(({ kind }) => kind === 'integer').map(({ name }) => name));
    this.findings = findings;
  }

  read(text: string): EtcdValues {
    // Ignore empty documents: templates and editors often leave `---` separators around the real one.
    const documents = this.yaml
      .parseAllDocuments(text, { lineCounter: this.lines, prettyErrors: false, uniqueKeys: false })
      .filter(({ contents, errors }) => errors.length > 0 || !this.isEmpty(contents));
    const [document, second] = documents;
    // Treat warnings as errors: the parser only warns about an unknown tag, but the resulting value is not what the author meant.
    const error = document?.errors[0] ?? document?.warnings[0];
    const noBreakSpace = text.search(/^[^#\n]*\u00A0/mu);
    if (document === undefined) this.refuse(`${this.path} has no settings. Add some, or start without a config file.`);
    else if (noBreakSpace >= 0)
      this.refuse(`${this.at(noBreakSpace)} has a no-break space (U+00A0). Replace it with an ordinary space.`);
    else if (error !== undefined) this.refuse(`${this.at(error.pos[0])} is not valid YAML (${error.message}). Fix the syntax.`);
    else if (second !== undefined)
      this.refuse(`${this.at(second.range[0])} begins a second YAML document. The file must contain only one.`);
    else if (this.yaml.isMap(document.contents)) this.readMap(document.contents, '', document);
    else this.refuse(`${this.path} is not a YAML mapping. Use one "key: value" pair per line, with a space after the colon.`);
    return this.values;
  }

  private readMap(map: Yaml.YAMLMap, prefix: string, document: Yaml.Document): void {
    const resolved = (node: unknown): unknown => (this.yaml.isAlias(node) ? (node.resolve(document) ?? node) : node);
    for (const pair of map.items) {
      const key = prefix + String(pair.key);
      const origin = `${key} in ${this.at(this.yaml.isNode(pair.key) ? (pair.key.range?.[0] ?? 0) : 0)}`;
      const node = resolved(pair.value);
      const name = flagsByKey.get(key) ?? (this.names.has(key) ? key : undefined);
      if (name !== undefined) this.take(name, this.yaml.isSeq(node) ? node.items.map(resolved) : [node], origin);
      else if (this.yaml.isMap(node) && prefix === '') this.readMap(node, `${key}.`, document);
      else if (!this.isEmpty(node)) this.refuseKey(key, origin);
    }
  }

  private take(name: string, nodes: readonly unknown[], origin: string): void {
    const parts: string[] = [];
    for (const node of nodes.filter((one) => !this.isEmpty(one))) {
      if (!this.yaml.isScalar(node)) return this.refuse(`${origin} must be a single value or a list of values.`);
      const part = this.textOf(name, node);
      const leftover = findLeftoverSyntax(part, node.type !== 'PLAIN');
      if (leftover !== undefined) return this.refuse(`${origin} ${leftover}. Fix that line.`);
      parts.push(part);
    }
    const text = parts.join(',');
    if (text === '') return undefined;
    const earlier = this.values.get(name);
    if (earlier !== undefined && earlier.text !== text)
      return this.refuse(`${origin} contradicts ${earlier.origin}. Keep one of them.`);
    return void this.values.set(name, { text, origin });
  }

  /** Returns a scalar's source text rather than its parsed value, so that the name `007` keeps its zeros. */
  private textOf(name: string, { value, source = '' }: Yaml.Scalar): string {
    // In etcd's file a duration is a number of nanoseconds. Helm prints large integers with an exponent.
    if (typeof value === 'number' && name.endsWith('watch-progress-notify-interval')) return `${value / 1e6}ms`;
    return typeof value === 'number' && this.integers.has(name) ? String(value) : source.trim();
  }

  private isEmpty(node: unknown): boolean {
    if (this.yaml.isCollection(node)) return node.items.length === 0;
    return node === null || (this.yaml.isScalar(node) && (node.value === null || node.value === ''));
  }

  private refuseKey(key: string, origin: string): void {
    if (/transport-security$|^socket-options$/u.test(key))
      return this.refuse(`${origin} must be a section, with its keys indented below it.`);
    const close = nearest(key, [...this.names, ...flagsByKey.keys()]);
    return this.refuse(`${origin} is not a known setting. ${close === undefined ? 'Remove it.' : `Did you mean ${close}?`}`);
  }

  private at(offset: number): string {
    return `${this.path} line ${this.lines.linePos(offset).line}`;
  }

  private refuse(text: string): void {
    this.findings.refuse('E_CONFIG_FILE', text);
  }
}
