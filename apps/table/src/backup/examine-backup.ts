import { at } from '@quorate/interface';
import { readCommandFlags, summarize, withSpaceBackup } from '@quorate/server/internal';
import type { SpaceBackup } from '@quorate/server/internal';
import { definitionOf } from '../tables/stored-definition.ts';
import { inspectFlags } from './commands.ts';
import { serviceName } from './service-name.ts';

type Print = (line: string) => void;

interface Facts {
  readonly kind: 'backup';
  readonly clusterId: string;
  readonly madeAt: string;
  readonly digest: string;
  readonly tables: readonly { name: string; items: number; bytes: number; partitions: number; indexes: string[] }[];
}

/** Reads a backup to its end, which checks it. */
export async function factsOf(backup: SpaceBackup): Promise<Facts> {
  const items = backup.spaces.map(() => 0);
  const { clusterId, wallMs, sha256, spaces } = await summarize(backup, ({ space, slice }) => {
    // The keys of items begin with the byte 0.
    items[space] = at(items, space) + slice.entries.filter(([key]) => key.startsWith('\0')).length;
  });
  const tables = spaces.map(({ name, bytes, partitions, settings }, i) => {
    return { name, items: at(items, i), bytes, partitions, indexes: definitionOf(settings).indexes.map((index) => index.name) };
  });
  return { kind: 'backup', clusterId, madeAt: new Date(wallMs).toISOString(), digest: sha256, tables };
}

export async function verify(path: string, argv: readonly string[], print: Print): Promise<void> {
  readCommandFlags([], argv);
  const { clusterId, tables } = await withSpaceBackup(path, serviceName, factsOf);
  const items = tables.reduce((sum, table) => sum + table.items, 0);
  print(`${path} is a sound backup (cluster id: ${clusterId}, tables: ${tables.length}, items: ${items}).`);
}

export async function inspect(path: string, argv: readonly string[], print: Print): Promise<void> {
  const asJson = readCommandFlags(inspectFlags, argv).get('json') === true;
  const facts = await withSpaceBackup(path, serviceName, factsOf);
  const tables = facts.tables.map(({ name, items, bytes, partitions, indexes }) => [
    'table',
    `${name} (items: ${items}, bytes: ${bytes}, partitions: ${partitions}, indexes: ${indexes.join(', ') || 'none'})`,
  ]);
  const rows = [
    ['kind', facts.kind],
    ['cluster id', facts.clusterId],
    ['made at', facts.madeAt],
    ['digest', facts.digest],
    ...tables,
  ];
  print(asJson ? JSON.stringify(facts) : rows.map(([label = '', value]) => `${label.padEnd(19)} ${value}`).join('\n'));
}
