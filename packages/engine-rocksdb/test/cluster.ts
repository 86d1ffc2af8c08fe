import { join } from 'node:path';
import type { CoreKind } from '@quorate/interface';
import { expect, onTestFinished } from 'vitest';
import { rocksdb } from '../src/index.ts';
import { membersOf, metric, open, round, textOf, textsOf, write } from './nodes.ts';
import type { Node } from './nodes.ts';
import { scratch } from './scratch.ts';

/** Three nodes with real files and sockets. */
export async function threeNodes(common: (name: string) => object) {
  const [root, members] = [scratch(), await membersOf('n1', 'n2', 'n3')];
  const nodes = new Map<string, Node>();
  onTestFinished(async () => void (await Promise.all([...nodes.values()].map((node) => node.close()))));
  const start = async (name: string, options: object = {}): Promise<Node> => {
    const node = await open(join(root, name), members, { name, snapshotCount: 20, ...common(name), ...options });
    nodes.set(name, node);
    return node;
  };
  const get = (name: string): Node => nodes.get(name) as Node;
  const isHealthy = async (name: string) => (await get(name).listGroups()).every(({ health }) => health === 'ok');
  await Promise.all(Object.keys(members).map((name) => start(name)));
  return { root, start, get, healthy: (name: string) => expect.poll(() => isHealthy(name), { timeout: 60_000 }).toBe(true) };
}

/** Restarts the nodes of a cluster with the engine, one at a time, while another one writes. */
export async function moveToRocksdb(core: () => CoreKind<never>): Promise<void> {
  const cluster = await threeNodes(() => ({ core: core(), engine: undefined, partitionBytes: 65_536 }));
  // These keys have the greatest length, and differ only at the end.
  const long = ['a', 'b', 'c'].map((last) => [`${'x'.repeat(16_381)}${last}`, textOf(last, 50)] as const);
  const expected = new Map([...round(0), ...long]);
  await write(cluster.get('n1'), expected);
  for (const [i, name] of ['n1', 'n2', 'n3'].entries()) {
    const writing = write(cluster.get(name === 'n1' ? 'n2' : 'n1'), round(i + 1));
    await cluster.get(name).close();
    await cluster.start(name, { engine: rocksdb() });
    await Promise.all([writing, cluster.healthy(name)]);
    for (const [key, text] of round(i + 1)) expected.set(key, text);
  }
  await cluster.get('n1').close();
  const node = await cluster.start('n1', { engine: rocksdb() });
  await expect.poll(() => metric(node, 'records'), { timeout: 60_000 }).toBe(expected.size);
  const inOrder = [...expected].toSorted(([a], [b]) => (a < b ? -1 : 1));
  await expect.poll(async () => [...(await textsOf(node, { consistency: 'local' }))], { timeout: 60_000 }).toEqual(inOrder);
  expect(metric(node, 'engine_reads_total')).toBeGreaterThan(0);
}
