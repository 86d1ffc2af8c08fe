import { httpProtocolCommand, runProgram } from '@quorate/server/internal';
import type { OfflineCommand } from '@quorate/server/service';
import { lockService } from '../lock-service.ts';
import { migrateFlags } from './migrate-flags.ts';
import { lockAccess } from '../backup/backup-definition.ts';

const commands: Readonly<Record<string, OfflineCommand>> = {
  migrate: {
    argument: 'FILE',
    description: 'copies the znodes of a running ZooKeeper into a file, and optionally restores a member from it',
    flags: migrateFlags,
    notes: [
      "It follows ZooKeeper's writes until you have stopped its clients and press Enter.",
      'Member flags after a lone -- restore that member from FILE once the copy is done.',
    ],
    load: async () => (await import('./migrate.ts')).migrate,
  },
  'change-protocol': httpProtocolCommand(lockAccess),
};

/** Runs the subcommand that the first argument names, or else a member. Resolves with the exit code. */
export function runCommand(argv: readonly string[]): Promise<number> {
  return runProgram(lockService(), commands, argv);
}
