import { fileFlag } from '@quorate/server/internal';
import type { FlagDefinition, OfflineCommand } from '@quorate/server/service';
import { engineFlag } from '../server/table-flags.ts';

export const salvageFlags: readonly FlagDefinition[] = [
  {
    name: 'data-dirs',
    kind: 'list',
    default: '',
    placeholder: 'DIR,...',
    help: 'data directories of all surviving nodes, which must be stopped; they are only read',
  },
  { ...engineFlag, help: 'rocksdb if any of the survivors has run with it' },
  fileFlag('report', 'the new file for the report in JSON; without it, FILE plus .report.json'),
  {
    name: 'accept-lost-ranges',
    kind: 'switch',
    default: 'false',
    help: 'write the backup even if no survivor has some of the items',
  },
];

/** The subcommand `salvage`, which needs no running node. */
export const salvageCommand: OfflineCommand = {
  argument: 'FILE',
  description: 'saves what is left of all tables after losing a majority, as a backup',
  flags: salvageFlags,
  notes: [
    'Writes that only the lost nodes had are lost, and transactions may be torn. The report lists those that have left a trace.',
    'Neither file may exist. They appear once they are complete, and only their owner can read them.',
  ],
  load: async () => (await import('./salvage-tables.ts')).salvageTables,
};
