import { LargeTable, type LaunchedMember } from '@quorate/processes';
import { expect } from 'vitest';
import { eventually, planned } from '../contract/cells.ts';
import { table } from '../contract/subjects/table.ts';
import { json } from '../contract/calls.ts';

/** Starts a cluster with `program` of an earlier release, and restarts one node after the other on RocksDB while the table grows. */
export async function moveToRocksdb(protocol: string, program: string): Promise<void> {
  const flags = ['--partition-bytes=131072', '--snapshot-count=100'];
  const { cluster, first } = await planned({ subject: table, protocol }, { size: 3, flags });
  const onRocksdb = { flags: ['--engine=rocksdb'] };
  await cluster.serve({ program });
  const items = new LargeTable(600);
  await items.create(first.url);
  const urls = cluster.members.map(({ url }) => url);
  const growBy = (count: number) => {
    const wanted = items.count + count;
    return items.grow(urls, () => items.count < wanted, 1);
  };
  const compareAt = (member: LaunchedMember) => eventually(() => items.compare(member.url, false));
  await growBy(300);
  await eventually(async () =>
    expect((await json(first, 'GET /v1/partitions?table=large')).partitions.length).toBeGreaterThan(1),
  );

  for (const [i, member] of cluster.members.entries()) {
    // The node misses enough for a snapshot from nodes of either kind, and takes writes while it converts its data.
    await member.end(i === 1 ? 'SIGKILL' : 'SIGTERM');
    await growBy(250);
    await Promise.all([member.serve(onRocksdb), growBy(150)]);
    await compareAt(member);
  }

  await Promise.all(cluster.members.map((member) => member.end('SIGKILL')));
  await cluster.serve(onRocksdb);
  await growBy(50);
  for (const member of cluster.members) await compareAt(member);
}
