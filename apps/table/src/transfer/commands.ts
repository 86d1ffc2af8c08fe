import { connectionFlags, fileFlag } from '@quorate/server/internal';
import type { FlagDefinition, OfflineCommand } from '@quorate/server/service';

export const keysFileFlag: FlagDefinition = fileFlag(
  'access-keys-file',
  'sign with its first line ID SECRET, instead of AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY',
);
export const certificateHelp = "the CA certificate that verifies the nodes' certificates";

const clientFlags = connectionFlags(
  { default: 'http://127.0.0.1:8000', help: 'client URLs of nodes; if one fails, the next is used' },
  [
    {
      name: 'patience',
      kind: 'integer',
      default: '60000',
      min: 1,
      max: 3_600_000,
      help: 'milliseconds for which to retry a call',
    },
    keysFileFlag,
  ],
  [certificateHelp],
);

export const exportFlags: readonly FlagDefinition[] = [
  fileFlag('file', 'the new file for the items, compressed if its name ends in .gz; without it, stdout'),
  fileFlag('definition', "the new file for the table's keys, indexes, expiry and tags; without it, --file plus .table.json"),
  { name: 'gzip', kind: 'switch', default: 'false', help: 'compress the items, whatever the name of the file' },
  {
    name: 'serializable',
    kind: 'switch',
    default: 'false',
    help: 'scan replicas that may be stale, without a snapshot, and save no definition; for use after losing the majority',
  },
  ...clientFlags,
];

export const importFlags: readonly FlagDefinition[] = [
  fileFlag('file', "JSON lines, plain or gzipped, or the folder of one of DynamoDB's exports to S3; without it, stdin"),
  fileFlag('definition', 'the definition from which a missing table is created; without it, --file plus .table.json'),
  { name: 'concurrency', kind: 'integer', default: '8', min: 1, max: 64, help: 'batches of 25 items that are written at once' },
  ...clientFlags,
];

/** The subcommands `export` and `import`, which are clients of a running cluster. */
export const transferCommands: Readonly<Record<string, OfflineCommand>> = {
  export: {
    argument: 'TABLE',
    description: "saves a table of a running cluster as DynamoDB's JSON lines",
    flags: exportFlags,
    notes: ['The items are a snapshot of one moment. If the nodes cannot provide one, the export fails.'],
    load: async () => (await import('./export-table.ts')).exportTable,
  },
  import: {
    argument: 'TABLE',
    description: "writes DynamoDB's JSON lines into a table of a running cluster",
    flags: importFlags,
    notes: ['An item replaces any item with the same key, so an import can be repeated. Other items stay.'],
    load: async () => (await import('./import-table.ts')).importTable,
  },
};
