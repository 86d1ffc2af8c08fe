import { readFileSync } from 'node:fs';
import { decodeFile, notUtf8 } from '@quorate/server/internal';
import { dataExit, filesExit, usageExit } from '../cli/exit-codes.ts';
import { Refusal } from '../studies/virtual/study.ts';

const textFields = ['name', 'address', 'node', 'bench', 'directory', 'config'] as const;

/** One host of `--hosts`. The paths are those on the host. */
export interface HostEntry extends Partial<Record<(typeof textFields)[number], string>> {
  readonly name: string;
  readonly address: string;
  /** The words that run a program on the host, if its name follows them. */
  readonly command: readonly string[];
}

/** Returns the hosts for clusters of up to `members`. `given` are the flags on the command line. Throws a `Refusal`. */
export function chooseHosts(path: string, members: number, given: ReadonlySet<string>): readonly HostEntry[] {
  const local = ['round-trip', 'round-trips', 'detector-seconds', 'directory'].find((flag) => given.has(flag));
  if (local !== undefined)
    throw new Refusal(`E_FLAG_CONFLICT: --${local} is for members on this machine. Leave it out with --hosts.`, usageExit);
  const hosts = readHosts(path);
  if (given.has('members') ? members <= hosts.length : members === hosts.length) return hosts.slice(0, members);
  const advice = `Give --members ${Math.min(hosts.length, 9)}, or list one host for each member.`;
  throw new Refusal(`E_FLAG_CONFLICT: --members is ${members}, but ${path} lists ${hosts.length}. ${advice}`, usageExit);
}

/** Reads one destination of `ssh` per line, or a JSON array of destinations and entries. */
function readHosts(path: string): readonly HostEntry[] {
  try {
    const text = decodeFile(readFileSync(path));
    if (text === undefined) throw new Error(`it ${notUtf8}.`);
    const lines = text.split(/[\r\n]/u).map((line) => line.replace(/#.*/u, '').trim());
    const list: unknown = /^\s*[[{]/u.test(text) ? JSON.parse(text) : lines.filter(Boolean);
    if (!Array.isArray(list) || list.length === 0) throw new Error('it must list hosts, one per line or as a JSON array.');
    return list.map(entryOf);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === undefined) throw new Refusal(`E_BENCH_HOST: ${path}: ${message.replaceAll(/\s+/gu, ' ')}`, dataExit);
    throw new Refusal(`E_FILE: --hosts ${path} cannot be read (${code}). Give a file with one host per line.`, filesExit);
  }
}

const isText = (value: unknown): boolean => typeof value === 'string' && /^\P{Cc}+$/u.test(value);

function entryOf(item: unknown, position: number): HostEntry {
  const wrong = (text: string): Error => new Error(`host ${position + 1} ${text}.`);
  const { command, ...texts } = (typeof item === 'object' ? { ...item } : { name: item }) as Partial<HostEntry>;
  for (const [field, value] of Object.entries(texts)) {
    if (!textFields.some((known) => known === field))
      throw wrong(`has the unknown field "${field}". The fields are ${textFields.join(', ')} and command`);
    if (!isText(value)) throw wrong(`needs one line of text as its ${field}`);
  }
  if (command !== undefined && !(Array.isArray(command) && command.length > 0 && command.every(isText)))
    throw wrong('needs an array of words as its command, such as ["ssh", "-p", "2222", "db1"]');
  const { name } = texts;
  if (name === undefined) throw wrong('has no name');
  const { address = name.replace(/^.*@/u, '') } = texts;
  if (!/^[\w.:-]+$/u.test(address)) throw wrong(`has "${address}" as its address. Give a host name or an IP address`);
  return { ...texts, name, address, command: command ?? ['ssh', '-T', '-o', 'BatchMode=yes', '--', name] };
}
