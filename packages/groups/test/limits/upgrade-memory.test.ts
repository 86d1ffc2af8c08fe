import { defineState } from '@quorate/member';
import { expect, test } from 'vitest';
import { resolveNodeOptions } from '../../src/api/node-options.ts';
import { startNode } from '../../src/api/open-node.ts';
import { TestCluster } from '../support/cluster.ts';

const onHeap = (bytes: number) => ({ heapBytes: bytes, totalBytes: bytes });
const source = (bytes: number) => ({ limit: onHeap(bytes), allocated: () => onHeap(0), collectGarbage() {} });
const nodes = ['n1', 'n2', 'n3'];
const limitBytes = 2_000_000;
const names = ['g', 'h', 'i', 'j', 'k', 'l'];
const first = {
  name: 'notes',
  initial: { texts: [] as string[] },
  mutations: { fill: (state: { texts: string[] }) => void (state.texts = Array.from({ length: 100 }, () => '')) },
};
/** Makes a group count about 500 kB. */
const upgrade = (state: { texts: string[] }): void => void state.texts.fill('x'.repeat(2500));

test('the upgrades of all groups together stay within the memory of a node', async () => {
  const machines = { notes: defineState(first) };
  let memory = source(limitBytes);
  const cluster = await TestCluster.start({
    machines,
    start: (given) => startNode(resolveNodeOptions(given), { memory }),
  });
  const fill = (name: string) => cluster.run(cluster.node('n1').group(name, { machine: 'notes' }).execute({ type: 'fill' }));
  for (const name of names) {
    await cluster.run(cluster.node('n1').createGroup(name, { machine: 'notes' }));
    await fill(name);
  }
  machines.notes = defineState({ ...first, version: 2, initialVersion: 1, minVersion: 1, upgrade });
  const deploy = async (): Promise<void> => {
    for (const node of nodes) {
      await cluster.close(node);
      await cluster.restart(node);
    }
  };
  const status = (node = 'n1') => cluster.node(node).status();
  const failures = () => nodes.flatMap((node) => status(node).failedUpgrade ?? []);
  await deploy();
  await cluster.until(() => new Set(failures().map(({ group }) => group)).size === status().pendingUpgrade?.length);
  expect(status().pendingUpgrade?.length).toBeGreaterThanOrEqual(3);
  for (const { problem } of failures()) expect(problem).toContain('does not fit');
  for (const node of nodes) expect(status(node).memory?.usedBytes).toBeLessThan(limitBytes);

  memory = source(1.75 * limitBytes);
  await deploy();
  await cluster.until(() => nodes.every((node) => (status(node).memory?.usedBytes ?? 0) > 1.5 * limitBytes));
  expect([status().pendingUpgrade, failures()]).toEqual([undefined, []]);
});
