import { defineState } from '@quorate/member';
import { expect, test } from 'vitest';
import { resolveNodeOptions } from '../../src/api/node-options.ts';
import { startNode } from '../../src/api/open-node.ts';
import { TestCluster } from '../support/cluster.ts';

const mib = 2 ** 20;
const onHeap = (bytes: number) => ({ heapBytes: bytes, totalBytes: bytes });
const tooLarge = (text: string) => ({ code: 'E_TOO_LARGE', outcome: 'not-applied', message: expect.stringContaining(text) });
const pages = defineState({
  name: 'pages',
  initial: { page: { text: '' }, copies: [] as object[], cells: [] as object[] },
  mutations: {
    fill(state, { cells }: { cells: number }) {
      state.page.text = 'x'.repeat(100_000);
      for (let i = 0; i < cells; i++) state.cells.push({});
    },
    copy: (state, { count }: { count: number }) => state.copies.push(...Array.from({ length: count }, () => state.page)),
  },
});

/** Starts nodes that allow a call 12 MiB, and two groups that n1 leads. */
async function started(cells: number) {
  const heap = { bytes: 0 };
  const memory = { limit: onHeap(8 * mib), capacity: onHeap(99 * mib), allocated: () => onHeap(heap.bytes), collectGarbage() {} };
  const cluster = await TestCluster.start({
    machines: { pages },
    nodes: { n1: { region: 'a' }, n2: { region: 'b' }, n3: { region: 'c' } },
    start: (given) => startNode(resolveNodeOptions(given), { memory }),
  });
  const group = (node: string, name: string) => cluster.node(node).group(name, { machine: 'pages' });
  for (const name of ['g', 'h']) {
    await cluster.run(cluster.node('n1').createGroup(name, { machine: 'pages', placement: { leaderRegion: 'a' } }));
    await cluster.run(group('n1', name).execute({ type: 'fill', cells }));
  }
  await cluster.until(() => [...cluster.get('n1').context.replicas.all()].every(({ isLeader }) => isLeader));
  return { cluster, group, heap };
}

test('the groups of a node share the memory for mutations', async () => {
  const { cluster, group } = await started(0);
  const copy = (node: string, name: string, count: number) => group(node, name).execute({ type: 'copy', count });
  await expect(cluster.run(copy('n2', 'g', 70))).rejects.toMatchObject(tooLarge('that one call may use'));
  const results = await cluster.run(Promise.allSettled([copy('n1', 'g', 50), copy('n1', 'h', 50)]));
  expect(results).toMatchObject([{ value: 50 }, { reason: tooLarge('until they commit') }]);
  await expect(cluster.run(copy('n1', 'h', 50))).rejects.toMatchObject({ code: 'E_QUOTA' });
});

test('a read of a group fails alone if the heap of its node is full', async () => {
  const { cluster, group, heap } = await started(10_000);
  const read = () => cluster.run(group('n1', 'g').read(({ cells }) => cells.filter(Boolean).length));
  heap.bytes = 99 * mib;
  await expect(read()).rejects.toMatchObject(tooLarge('the process of n1'));
  heap.bytes = 0;
  expect(await read()).toBe(10_000);
});
