import { protocolCommand, runProgram } from '@quorate/server/internal';
import type { OfflineCommand } from '@quorate/server/service';
import { kvService } from '../kv-service.ts';
import { downloadFlags, migrateFlags } from './command-flags.ts';

const commands: Readonly<Record<string, OfflineCommand>> = {
  migrate: {
    argument: 'FILE',
    description: 'copies a running etcd into a backup file, and optionally restores a member from it',
    flags: migrateFlags,
    notes: [
      "The copy follows etcd's writes until you stop its clients and press Enter.",
      "To restore a member from FILE afterwards, put that member's flags after a lone --.",
    ],
    load: async () => (await import('./migrate.ts')).migrate,
  },
  'change-protocol': protocolCommand(downloadFlags, async function* (flags, request) {
    yield* (await import('./ask-for-protocol.ts')).askForProtocol(flags, request);
  }),
};

/** Runs the subcommand that the first argument names, or a member if it names none. Resolves with the exit code. */
export function runCommand(argv: readonly string[]): Promise<number> {
  return runProgram(kvService(), commands, argv);
}
