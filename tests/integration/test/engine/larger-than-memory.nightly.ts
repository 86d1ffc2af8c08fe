import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { LargeTable, type LaunchedMember } from '@quorate/processes';
import { expect, test, vi } from 'vitest';
import { json, runNode } from '../contract/calls.ts';
import { planned } from '../contract/cells.ts';
import { table } from '../contract/subjects/table.ts';

const megabytes = Number(process.env['TEST_MEGABYTES'] ?? 2000);
const itemBytes = Number(process.env['TEST_ITEM_BYTES'] ?? 100_000);
const heapFlag = '--max-old-space-size=256';
const patience = { timeout: 1_800_000, interval: 500 };

async function start(protocol: string, size: number) {
  const started = await planned({ subject: table, protocol }, { size, nodeFlags: [heapFlag], flags: ['--engine=rocksdb'] });
  await started.cluster.serve();
  return started;
}

/** Adds a node, and drains another until the new one has a replica of every partition. */
async function replaceNode({ cluster, first }: Awaited<ReturnType<typeof start>>): Promise<LaunchedMember> {
  const added = await cluster.join((member) => table.addMember(first, member));
  await vi.waitFor(() => json(first, 'POST /v1/members/n3/drain'), patience);
  const { partitions } = await json(first, 'GET /v1/partitions?table=large');
  for (const { voters } of partitions) expect(voters).toContain(added.name);
  return added;
}

test(
  `with ${megabytes} MB of items and heaps of 256 MB, a node joins during writes and a backup is restored`,
  { timeout: 3_600_000 },
  async () => {
    const source = await start('raft', 3);
    const { cluster, first } = source;
    const urls = cluster.members.map(({ url }) => url);
    const items = new LargeTable(itemBytes);
    const startedMs = performance.now();
    const note = (step: string) =>
      process.stdout.write(`${step} after ${Math.round((performance.now() - startedMs) / 1000)} s, with ${items.count} items\n`);
    await items.create(first.url);
    await items.grow(urls, () => items.count * itemBytes < megabytes * 1e6);
    note('loaded');

    // A batch every five seconds, so that the table does not grow without bounds meanwhile.
    const [before, sinceMs] = [items.count, performance.now()];
    const joining = { isDone: false };
    const trickle = async () => {
      while (!joining.isDone) {
        await items.grow(urls, () => items.count - before <= (25 * (performance.now() - sinceMs)) / 5000, 1);
        await sleep(100);
      }
    };
    const [added] = await Promise.all([replaceNode(source).finally(() => (joining.isDone = true)), trickle()]);
    note('joined');
    await vi.waitFor(() => items.compare(added.url, false), { ...patience, timeout: 600_000 });
    note('compared');

    const file = join(cluster.directory, 'saved.backup');
    await runNode(heapFlag, table.launch.program, 'backup', file, `--endpoints=${added.url}`).output();
    note('saved');
    for (const member of cluster.members) expect(await member.end('SIGKILL'), member.process.lastWords()).toBe('SIGKILL');

    const { first: restored } = await start('zab', 1);
    await runNode(heapFlag, table.launch.program, 'restore', file, `--endpoints=${restored.url}`).output();
    note('restored');
    await items.compare(restored.url);
  },
);
