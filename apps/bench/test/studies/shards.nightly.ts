import { expect, it } from 'vitest';
import { smallShards } from '../fixtures/small-shards.ts';

it('measures the CPU time of a space, the loss of a node, and the memory of 3 and 6 nodes', async () => {
  const { shards, report } = await smallShards('processes');
  expect(shards.processes).toMatchObject([{ memory: [{ nodes: 3 }, { nodes: 6 }] }]);
  // Four are planned. The exact number depends on how far the load has come at each split.
  expect(shards.processes[0]?.partitions).toBeOneOf([3, 4, 5]);
  expect(report).toMatch(/CPU per call.*SIGKILL.*Heap and buffers/su);
}, 180_000);
