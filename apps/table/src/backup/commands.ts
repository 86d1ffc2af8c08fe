import { connectionFlags } from '@quorate/server/internal';
import type { FlagDefinition, OfflineCommand } from '@quorate/server/service';
import { certificateHelp, keysFileFlag } from '../transfer/commands.ts';

const endpoints = { default: 'http://127.0.0.1:8000', help: 'client URLs of nodes; the first one that answers is used' };
const tablesFlag: FlagDefinition = {
  name: 'tables',
  kind: 'list',
  default: '',
  placeholder: 'NAME,NAME',
  help: 'only these tables; without it, all',
};
const placementFlag: FlagDefinition = {
  name: 'placement',
  kind: 'list',
  default: '',
  placeholder: 'TAG=VALUE,…',
  help: 'replaces the quorate: tags of every table, as in replicas=3,survive=zone; "default" removes them',
};

export const backupFlags: readonly FlagDefinition[] = connectionFlags(endpoints, [tablesFlag, keysFileFlag], [certificateHelp]);
export const restoreFlags: readonly FlagDefinition[] = connectionFlags(
  endpoints,
  [tablesFlag, placementFlag, keysFileFlag],
  [certificateHelp],
);
export const inspectFlags: readonly FlagDefinition[] = [
  { name: 'json', kind: 'switch', default: 'false', help: 'print the result as JSON' },
];

/** The largest part of a backup that one request of a restore carries. */
export const uploadChunkBytes: number = 1024 * 1024;

const readOnly = ['FILE is a backup, not a data directory, and is only read. The exit code is 65 if it is damaged.'];

/** The subcommands for backups. Unlike those of a service with one group, `restore` is a client of a running cluster. */
export const backupCommands: Readonly<Record<string, OfflineCommand>> = {
  backup: {
    argument: 'FILE',
    description: 'saves all tables of a running cluster as they were at one moment',
    flags: backupFlags,
    notes: ['FILE must not exist. It appears once it is complete and checked, and only its owner can read it.'],
    load: async () => (await import('./backup-tables.ts')).backupTables,
  },
  restore: {
    argument: 'FILE',
    description: 'creates the tables of a backup in a running cluster',
    flags: restoreFlags,
    notes: ['The tables must not exist. They appear all at once, or not at all.'],
    load: async () => (await import('./restore-tables.ts')).restoreTables,
  },
  inspect: {
    argument: 'FILE',
    description: 'shows what a backup contains',
    flags: inspectFlags,
    notes: readOnly,
    load: async () => (await import('./examine-backup.ts')).inspect,
  },
  verify: {
    argument: 'FILE',
    description: 'checks a backup for damage',
    flags: [],
    notes: readOnly,
    load: async () => (await import('./examine-backup.ts')).verify,
  },
};
