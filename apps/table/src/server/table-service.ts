import { readFileSync } from 'node:fs';
import type { NodeServiceDefinition } from '@quorate/server/service';
import { backupCommands } from '../backup/commands.ts';
import { serviceName } from '../backup/service-name.ts';
import { salvageCommand } from '../salvage/salvage-command.ts';
import { loadRocksdb } from '../storage/load-rocksdb.ts';
import { commandBytes, recordKinds } from '../storage/record-kinds.ts';
import { transferCommands } from '../transfer/commands.ts';
import { openListener } from './open-listener.ts';
import { checkFlags, keysFlag, settingsOf, tableFlags } from './table-flags.ts';
import { tableTerms } from './table-terms.ts';

/**
 * Defines the table service. By default it is one node that serves DynamoDB's API on `http://127.0.0.1:8000`.
 *
 * @example
 * ```ts
 * import { runNodeService } from '@quorate/server/service';
 * import { tableService } from '@quorate/table';
 *
 * process.exit(await runNodeService(tableService()));
 * ```
 */
export function tableService(): NodeServiceDefinition<typeof recordKinds> {
  const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as { version: string };
  return {
    name: serviceName,
    version,
    description: "A node of a table service with DynamoDB's API, transactions across partitions, and placement by region.",
    defaults: {
      listenClientUrls: 'http://127.0.0.1:8000',
      listenPeerUrls: 'tcp://127.0.0.1:8100',
      clientSchemes: ['http', 'https'],
      maxRequestBytes: 16 * 2 ** 20,
      signingKeysFlag: keysFlag,
    },
    commands: { ...backupCommands, ...transferCommands, salvage: salvageCommand },
    extraFlags: tableFlags,
    checkFlags,
    terms: tableTerms,
    nodeOptions(flags) {
      const { place, sizes } = settingsOf(flags);
      return { ...place, ...sizes, records: recordKinds, limits: { commandBytes } };
    },
    loadEngine: async (flags) => (settingsOf(flags).isOnRocksdb ? loadRocksdb() : undefined),
    openDoors: async (context) => [await openListener(context, version)],
  };
}
