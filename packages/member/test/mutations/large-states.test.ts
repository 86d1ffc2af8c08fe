import { expect, it } from 'vitest';
import { defineState } from '../../src/index.ts';
import { times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

const base = { name: 'pages', initial: { pages: [] as string[], last: { count: 0 } } };
type Pages = typeof base.initial;
const functions = {
  fill: (state: Pages) => state.pages.push(...times(32, 'x'.repeat(32_768))),
  fillLess: (state: Pages) => state.pages.push(...times(31, 'x'.repeat(32_768))),
  count: (state: Pages) => ++state.last.count,
};
const states = {
  commands: defineState({ ...base, commands: functions }),
  mutations: defineState({ ...base, mutations: functions }),
};
const count = { type: 'count' };
const onHeap = (bytes: number) => ({ heapBytes: bytes, totalBytes: bytes });

async function filled(state: object, mebibytes: number): Promise<Deployed> {
  const cluster = await new Deployed({ state }).start();
  await cluster.lead('a');
  for (let i = 0; i < mebibytes; i++) await cluster.send('a', { type: 'fill' });
  return cluster;
}

it('mutations go on during a comparison, and do not disturb it', async () => {
  const cluster = await filled(states.mutations, 10);
  const { world } = cluster;
  await cluster.advance(5000);
  // The first of these calls makes a comparison due.
  const waits: number[] = [];
  for (let i = 0; i < 10; i++) {
    const startMs = world.nowMs;
    await cluster.send('a', count);
    waits.push(world.nowMs - startMs);
  }
  expect(Math.max(...waits)).toBeLessThan(2 * Math.min(...waits));
  await cluster.advance(10);
  expect([cluster.get('a').status().divergence, cluster.errors]).toEqual([undefined, []]);
});

it('close takes a snapshot after commands, but none after patches alone', async () => {
  const cluster = await filled(states.commands, 1);
  const takenAtClose = async (): Promise<number> => {
    await cluster.lead('a');
    await cluster.send('c', count);
    const member = cluster.get('c');
    await cluster.deploy(states.mutations, ['c']);
    return member.status().counters.snapshotsTaken;
  };
  await cluster.deploy(states.mutations, ['a', 'b']);
  expect([await takenAtClose(), await takenAtClose()]).toEqual([1, 0]);
  expect([await cluster.send('c', count), cluster.warnings]).toEqual([3, []]);
});

it.each([
  ['commands', 'fillLess', [expect.stringContaining('does not fit')]],
  ['commands', 'fill', []],
  ['mutations', 'fillLess', []],
] as const)('an install needs room for the whole text only if it has no lines (%s, %s)', async (kind, type, errors) => {
  const cluster = await filled(states[kind], 0);
  cluster.crash('c');
  await cluster.send('a', { type });
  await cluster.world.run(cluster.get('a').snapshot());
  cluster.memory = { limit: onHeap(9e6), capacity: onHeap(9e6), allocated: () => onHeap(8e6), collectGarbage() {} };
  const member = await cluster.open('c');
  await cluster.advance(2000);
  expect(cluster.errors.slice(0, 1)).toEqual(errors);
  expect(member.status().snapshot.index).toBeGreaterThan(0);
});
