import { isFailure } from '@quorate/interface';
import type { Disk } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { VirtualNodes } from '@quorate/simulator/internal';
import { expect, test } from 'vitest';
import { fileSharedStorage } from '../../storage-file/src/index.ts';
import { openNode } from '../src/index.ts';
import { all, keyAt, scripted } from './support/cluster.ts';

/** Returns the size of a file, or of all files in a directory. */
async function bytesIn(disk: Disk, path: string): Promise<number> {
  const names = await new Promise<Parameters<Parameters<Disk['list']>[1]>[0]>((resolve) => disk.list(path, resolve));
  if (!isFailure(names) && names.length > 0)
    return (await Promise.all(names.map((name) => bytesIn(disk, `${path}/${name}`)))).reduce((a, b) => a + b);
  const file = await new Promise((resolve) => disk.open(path, 'read', resolve));
  if (typeof file !== 'number') return 0;
  const bytes = await new Promise((resolve) => disk.size(file, resolve));
  disk.close(file);
  return bytes as number;
}

/** Starts three nodes on simulated disks, with 200 records of 4 kB, and returns a function that deletes all but the last 10. */
async function filled(partitionBytes: number) {
  const names = ['n1', 'n2', 'n3'];
  const disks = new Map<string, Disk>();
  const cluster = new VirtualNodes({
    seed: 1,
    founders: names,
    open: (network, { disk, host }) => {
      disks.set(network.name, disk);
      return openNode({
        ...network,
        core: raft(),
        storage: fileSharedStorage({ directory: 'data', disk, host, segmentBytes: 16_384, reserve: false }),
        records: { scripted },
        partitionBytes,
        onEvent() {},
      });
    },
  });
  const [node] = await cluster.run(Promise.all(names.map((name) => cluster.open(name))));
  const space = await cluster.run(node.createSpace('things', { records: 'scripted' }));
  const change = async (count: number, result: object) => {
    for (let i = 0; i < count; i += 10)
      await cluster.run(node.transact(Array.from({ length: 10 }, (_, k) => space.step(keyAt(i + k), result))));
  };
  await change(200, { record: 'x'.repeat(4000) });
  await cluster.advance(3000);
  const measure = async () => {
    const startMs = cluster.nowMs;
    const scanMs = await cluster.run(all(space.scan({ limit: 1 })).then(() => cluster.nowMs - startMs));
    const sizes = await cluster.run(Promise.all([...disks.values()].map((disk) => bytesIn(disk, 'data'))));
    return { partitions: (await cluster.run(space.partitions())).length, scanMs, diskBytes: Math.max(...sizes) };
  };
  return { cluster, measure, deleteMost: () => change(190, { delete: true }) };
}

test('after most records are deleted, few partitions remain, a scan is quick, and the disks have room again', async () => {
  const { cluster, measure, deleteMost } = await filled(120_000);
  const full = await measure();
  await deleteMost();
  const emptied = await measure();
  await cluster.advance(20_000);
  const merged = await measure();
  expect([emptied.partitions > 8, merged.partitions]).toEqual([true, 1]);
  expect(merged.scanMs).toBeLessThan(emptied.scanMs / 5);
  expect(merged.diskBytes).toBeLessThan(full.diskBytes / 5);
});

test('a single partition frees the disk space of its deleted records, although the node restarts and is then idle', async () => {
  const { cluster, measure, deleteMost } = await filled(4_000_000);
  const full = await measure();
  await deleteMost();
  cluster.crash('n3');
  await cluster.run(cluster.open('n3'));
  await cluster.advance(8000);
  const after = await measure();
  expect(after.diskBytes).toBeLessThan(full.diskBytes / 5);
});
