import { runProgram } from '@quorate/server';
import type { OfflineCommand } from '@quorate/server';
import { kvService } from '../../kv-service.ts';
import { inspectFlags, migrateFlags, restoreFlags } from './command-flags.ts';

const readOnly = [
  'PATH is a backup, or the data directory of a stopped member. Nothing is changed. Exit code 65: it is damaged.',
];

const commands: Readonly<Record<string, OfflineCommand>> = {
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

/** Runs the command that the first word names, or else a member. Resolves with the exit code. */
export function runCommand(argv: readonly string[]): Promise<number> {
  return runProgram(kvService(), commands, argv);
}
