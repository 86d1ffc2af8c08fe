import { runService } from '@quorate/server';
import { commandUsages, isCommand, runCommand } from './backup/commands/commands.ts';
import { kvService } from './kv-service.ts';

/** The command `quorate-kv`: runs a member, or one of the commands for backups, and ends the process with its exit code. */
export function main(): void {
  const [first = '', ...rest] = process.argv.slice(2);
  const run = isCommand(first) ? runCommand(first, rest) : runService({ ...kvService(), otherUsages: commandUsages });
  void run.then((code) => process.exit(code));
}
