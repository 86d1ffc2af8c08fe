import { join } from 'node:path';
import { expect } from 'vitest';
import { runNode } from '../contract/calls.ts';
import { eventually, planned, small } from '../contract/cells.ts';
import { table } from '../contract/subjects/table.ts';

const items = 15;

/** Lets one node of a release store enough items for a snapshot, and kills it. */
async function storedBy(program: string) {
  const { first, cluster } = await planned({ subject: table, protocol: 'multi-paxos' }, { flags: ['--snapshot-count=10'] });
  await first.serve({ program });
  await table.prepare?.(first);
  for (let i = 0; i < items; i++) await table.write(first, small(`key${i}`));
  await first.end('SIGKILL');
  return { first, cluster };
}

/** Salvages the data directory that the table service of a release has left. */
export async function salvageTablesOf(program: string): Promise<void> {
  const { first, cluster } = await storedBy(program);
  const words = ['salvage', join(cluster.directory, 'saved'), `--data-dirs=${first.plan.directory}`];
  expect(await runNode(table.launch.program, ...words).output()).toContain(`records: ${items} items.`);
}

/** Starts on RocksDB with the tables that a release has kept in memory. */
export async function openTablesOnRocksdb(program: string): Promise<void> {
  const { first } = await storedBy(program);
  await first.serve({ flags: ['--engine=rocksdb'] });
  expect(await eventually(() => table.count(first))).toBe(items);
}
