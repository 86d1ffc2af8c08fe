import { runCommand } from './migration/commands.ts';

/** The command `quorate-lock`: runs a member, or one of the commands for a migration, and ends the process with its exit code. */
export function main(): void {
  void runCommand(process.argv.slice(2)).then((code) => process.exit(code));
}
