import { expect } from 'vitest';
import { json, preload, text } from './calls.ts';
import { eventually, row, started } from './cells.ts';
import { fill, largeValues, restartAndDelete, writeAgain } from './fill.ts';
import { embeddedMember } from './subjects/embedded.ts';

const mib = 2 ** 20;
// Keys are on the heap, whereas values may be in buffers, which only the container limits.
const longKeys = (round: number) => Array.from({ length: 25 }, (_, i) => ({ key: `${round}-${i}-`.padEnd(2000, 'k'), bytes: 1 }));
const manyKeys = (round: number) => Array.from({ length: 128 }, (_, i) => ({ key: `${round}-${i}`, bytes: 1 }));

const resources = [
  { name: 'heap', capacityBytes: 40 * mib, nodeFlags: ['--max-old-space-size=40'], batch: longKeys },
  {
    name: 'container',
    capacityBytes: 160 * mib,
    nodeFlags: [preload('small-container', { bytes: `${160 * mib}` })],
    batch: largeValues,
  },
];

for (const { name, nodeFlags, ...resource } of resources)
  row(
    `with a full ${name}, refuses growth, shows its use, restarts and deletes`,
    ({ growth }) => (typeof growth === 'object' && growth.isOnDisk === true ? 'its records fill no memory' : growth),
    async (cell, growth) => {
      const { first: member } = await started(cell, { nodeFlags });
      const batch = name === 'heap' && growth.hasKeysOffHeap === true ? manyKeys : resource.batch;
      const filling = { ...cell, ...resource, batch, growth, member };
      const acknowledged = await fill(filling);

      const { usedBytes, limitBytes } = (await json(member, 'GET /status.json')).memory;
      expect(limitBytes).toBeLessThan(resource.capacityBytes);
      expect(usedBytes).toBeGreaterThan(limitBytes / 2);
      // The program with an embedded member has no route for metrics.
      if (cell.subject !== embeddedMember)
        expect(await text(member, 'GET /metrics')).toContain(`quorate_state_memory_limit_bytes ${limitBytes}`);

      await restartAndDelete(filling, acknowledged);
      await writeAgain(filling);
    },
  );

row(
  'with records on disk, stores more than its heap and its container hold, and restarts',
  ({ growth }) => (typeof growth === 'object' && growth.isOnDisk === true ? growth : 'its records are in memory'),
  async (cell) => {
    const { subject } = cell;
    const { first: member } = await started(cell, { nodeFlags: resources.flatMap(({ nodeFlags }) => nodeFlags) });
    // In memory, a node with these limits refuses records long before they have 50 MB.
    const batches = Array.from({ length: 50 }, (_, round) => [0, 1, 2, 3, 4].flatMap((i) => largeValues(5 * round + i)));
    for (const batch of batches) await subject.write(member, batch);
    await member.restart();
    expect(await eventually(() => subject.count(member))).toBe(batches.flat().length);
  },
);
