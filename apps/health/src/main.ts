import { httpProtocolCommand, runProgram } from '@quorate/server/internal';
import { healthService } from './health-service.ts';
import { healthAccess } from './health-backup.ts';

/** The entry point of `quorate-health`: runs a member or a subcommand, and exits the process with its exit code. */
export function main(): void {
  const commands = { 'change-protocol': httpProtocolCommand(healthAccess) };
  void runProgram(healthService(), commands, process.argv.slice(2)).then((code) => process.exit(code));
}
