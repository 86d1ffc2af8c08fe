import { flagHelp, runService } from '@quorate/server';
import type { FlagDefinition } from '@quorate/server';
import { kvService } from '../../kv-service.ts';
import { CommandError } from '../command-error.ts';
import { inspectFlags, migrateFlags, restoreFlags } from './command-flags.ts';

type CommandName = 'restore' | 'inspect' | 'verify' | 'migrate';

interface Command {
  readonly argument: string;
  readonly description: string;
  readonly flags: readonly FlagDefinition[];
  readonly notes: readonly string[];
  /** On demand: a member needs none of them. */
  readonly load: () => Promise<(path: string, argv: readonly string[], say: (line: string) => void) => Promise<void>>;
}

const readOnly = [
  'PATH is a backup, or the data directory of a stopped member. Nothing is changed. Exit code 65: it is damaged.',
];

const commands: Readonly<Record<CommandName, Command>> = {
  restore: {
    argument: 'FILE',
    description: 'makes a member of a new cluster from a backup',
    flags: restoreFlags,
    notes: ['Add the flags or variables with which the member will start. Restore every member from the same file.'],
    load: async () => (await import('./restore.ts')).restore,
  },
  inspect: {
    argument: 'PATH',
    description: 'tells what a backup or a data directory holds',
    flags: inspectFlags,
    notes: readOnly,
    load: async () => (await import('./inspect.ts')).inspect,
  },
  verify: {
    argument: 'PATH',
    description: 'checks a backup or a data directory',
    flags: [],
    notes: readOnly,
    load: async () => (await import('./inspect.ts')).verify,
  },
  migrate: {
    argument: 'FILE',
    description: 'copies a running etcd into a backup, and into a member',
    flags: migrateFlags,
    notes: [
      "It follows etcd's writes until you have stopped its clients and press Enter.",
      'Flags behind a lone -- are those of a member, which is then restored from FILE.',
    ],
    load: async () => (await import('./migrate.ts')).migrate,
  },
};

export const commandUsages: readonly string[] = Object.entries(commands).map(
  ([name, { argument, description }]) => `${`${name} ${argument} [flags]`.padEnd(22)}${description}`,
);

export function isCommand(word: string): word is CommandName {
  return Object.hasOwn(commands, word);
}

/** Resolves with the exit code, once all output is written. */
export async function runCommand(name: CommandName, argv: readonly string[]): Promise<number> {
  if (argv.includes('--version')) return runService(kvService(), { argv: ['--version'] });
  const { argument, description, flags, notes, load } = commands[name];
  const usage = `quorate-kv ${name} ${argument}`;
  const [path = '', ...rest] = argv;
  // A reader such as `head` may leave early, which is no reason to stop halfway.
  process.stdout.on('error', () => undefined);
  try {
    if (argv.includes('--help') || argv.includes('-h'))
      process.stdout.write(flagHelp({ name: usage, description, notes }, flags));
    else if (/^(?:-|$)/u.test(path)) throw new CommandError('E_ARGUMENT', `${argument} is missing. Write ${usage} [flags].`, 64);
    else {
      const run = await load();
      await run(path, rest, (line) => void process.stdout.write(`${line}\n`));
    }
    return 0;
  } catch (error) {
    const { message, exit } = explained(error as NodeJS.ErrnoException);
    process.stderr.write(`${message}\n`);
    return exit;
  } finally {
    for (const output of [process.stdout, process.stderr]) await new Promise((resolve) => void output.write('', resolve));
  }
}

function explained(error: NodeJS.ErrnoException): CommandError {
  if (error instanceof CommandError) return error;
  return error.syscall === undefined
    ? new CommandError('E_INTERNAL', error.stack ?? error.message, 70)
    : new CommandError('E_BACKUP_FILE', `${error.message}. Check the path, its permissions and the free space.`, 74);
}
