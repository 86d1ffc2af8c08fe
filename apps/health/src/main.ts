import { runService } from '@quorate/server/service';
import { healthService } from './health-service.ts';

/** The entry point of `quorate-health`: runs a member or a subcommand, and exits the process with its exit code. */
export function main(): void {
  void runService(healthService()).then((code) => process.exit(code));
}
