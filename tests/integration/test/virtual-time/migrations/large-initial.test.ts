import { defineState, nodeHost, openNode } from '@quorate/server';
import { memoryNetwork } from '@quorate/transport-memory';
import { expect, test } from 'vitest';
import { plainSize } from '../../../../../packages/member/src/state/memory/plain-size.ts';

test('the known fields of a large initial count once for all groups of a node', async () => {
  const initial = { seats: Object.fromEntries(Array.from({ length: 2000 }, (_, i) => [`s${i}`, { price: 10 }])) };
  const hall = defineState({ name: 'hall', initial, mutations: { book: (state) => ++state.seats.s1.price } });
  const transport = memoryNetwork({ host: nodeHost() }).transport('memory://n1');
  await using node = await openNode({
    name: 'n1',
    members: { n1: 'memory://n1' },
    transport,
    storage: 'memory',
    machines: { hall },
    onEvent() {},
  });
  const growth: number[] = [];
  for (const name of ['a', 'b']) {
    const before = node.status().memory.usedBytes;
    await (await node.createGroup(name, { machine: 'hall' })).execute({ type: 'book' });
    await expect.poll(() => node.status().memory.usedBytes - before).toBeGreaterThan((name === 'a' ? 3 : 2) * plainSize(initial));
    growth.push(node.status().memory.usedBytes - before);
  }
  // A state counts double, and its tree of fields is larger than it.
  expect(growth[1]).toBeLessThan(2.5 * plainSize(initial));
});
