import { runNodeService } from '@quorate/server/service';
import { tableService } from './server/table-service.ts';

/** The entry point of `quorate-table`: runs a node or a subcommand, and exits the process with its exit code. */
export function main(): void {
  void runNodeService(tableService()).then((code) => process.exit(code));
}
