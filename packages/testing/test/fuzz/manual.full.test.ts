import { readFileSync } from 'node:fs';
import { defineState } from '@quorate/member';
import { raft } from '@quorate/raft';
import { expect, test } from 'vitest';
import { fuzz } from '../../src/index.ts';
import { failureOf } from './fixtures/failure.ts';

const stock = defineState({
  name: 'stock',
  initial: { items: 10 },
  mutations: {
    add: (state, { count }: { count: number }) => (state.items += count),
    sell(state, { count }: { count: number }) {
      if (state.items === 0) return false; // A bug: it should be `state.items < count`.
      state.items -= count;
      return true;
    },
  },
});

async function fuzzStock(): Promise<void> {
  await fuzz({
    state: stock,
    command: (random) => ({ type: random.pick(['add', 'sell']), count: random.integer(1, 9) }),
    invariant: (state) => state.items >= 0,
  });
}

test('the failure in the manual is what fuzz prints', { timeout: 60_000 }, async () => {
  const page = readFileSync(new URL('../../../../docs/guides/testing.md', import.meta.url), 'utf8');
  // The times and the number of runs change with the protocols' timing, so only the form is compared.
  const formOf = (text: string): string[] => [
    ...new Set(text.replaceAll(/ *-?\d+|replay: ".*"|"(?:add|sell)"| → .*/gu, '').split('\n')),
  ];
  const { message } = await failureOf(fuzzStock());
  expect(formOf(/```text\nFuzzError: (.*?)\n```/su.exec(page)?.[1] ?? '')).toEqual(formOf(message));
});

test('the history check and the protocol in the manual run', { timeout: 60_000 }, async () => {
  const { commands } = await fuzz({
    state: stock,
    command: () => ({ type: 'add', count: 1 }),
    history(calls, state) {
      const certain = calls.filter((call) => call.outcome === 'applied').length;
      const possible = calls.filter((call) => call.outcome !== 'not-applied').length;
      return state.items >= 10 + certain && state.items <= 10 + possible;
    },
    protocols: [{ name: 'no pre-vote', core: (timing) => raft({ ...timing, preVote: false }) }],
    seeds: 2,
  });
  expect(commands).toBeGreaterThan(0);
});
