import { defineState } from '@quorate/member';
import { expect, test } from 'vitest';
import { fuzz } from '../../src/index.ts';
import type { Random } from '../../src/index.ts';
import { failureOf } from './fixtures/failure.ts';
import { Sum } from './fixtures/sum.ts';

/** One short run of a single member. */
const short = { firstSeed: 16, seeds: 1, seconds: 1, shrinkRuns: 0 } as const;

function workloadWith(size: (state: { items: number[] }) => unknown) {
  return {
    state: defineState({
      name: 'list',
      initial: { items: [] as number[] },
      mutations: { push: (state, { item }: { item: number }) => state.items.push(item) },
      queries: { size },
    }),
    command: (random: Random, { id }: { id: number }) => ({ type: 'push' as const, item: random.integer(0, id) }),
    read: () => ({ type: 'size' }),
  };
}

test('queries see the committed state, may refuse, and are not in the history', async () => {
  const sizes: number[] = [];
  const workload = workloadWith(({ items }) => {
    if (sizes.push(items.length) % 2 === 0) throw new Error('refused');
  });
  const { commands } = await fuzz({ ...workload, ...short, history: (calls) => calls.every(({ type }) => type === 'push') });
  expect(sizes).toEqual(sizes.toSorted((a, b) => a - b));
  expect(sizes.at(-1)).toBeGreaterThan(0);
  const queries = sizes.length;
  expect((await fuzz({ ...workload, ...short, readShare: 0 })).commands).toBe(commands + queries);
  expect(sizes).toHaveLength(queries);
});

test.each<[string, object, RegExp]>([
  ['an unknown type', { read: () => ({ type: 'length' }) }, /lacks the query "length"/u],
  ['no type', { read: () => undefined }, /read must return an object with the "type"/u],
  ['a change of the state', workloadWith(({ items }) => items.push(1)), /must not modify the state/u],
  ['a result that is no JSON', workloadWith(() => new Set()), /is a Set/u],
  ['an error of the language', workloadWith(() => JSON.parse('{')), /"size" threw SyntaxError/u],
  [
    'no bytes for a state machine',
    { state: undefined, stateMachine: () => new Sum(), command: () => Uint8Array.of(1) },
    /query must be a Uint8Array/u,
  ],
])('a query fails with %s', async (_name, change, text) => {
  const { invariant, message } = await failureOf(fuzz({ ...workloadWith(() => 0), ...short, ...change }));
  expect(message).toMatch(text);
  expect(invariant).toBe('query-returns');
});

test('a share of reads needs a function for them', async () => {
  const { state, command } = workloadWith(() => 0);
  await expect(fuzz({ state, command, readShare: 0.5 })).rejects.toThrow(/readShare needs read/u);
});
