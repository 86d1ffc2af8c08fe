// These programs compile against Preview 6. `npm run typecheck` checks them, and none is called.
import { defineState } from '@quorate/server';
import type { GroupNode, StateDefinition } from '@quorate/server';
import { expectTypeOf, test } from 'vitest';

declare const node: GroupNode;
declare const counter: StateDefinition<{ n: number }, number, number>;

test('metrics takes its option, also in a test double', () => {
  expectTypeOf((): GroupNode['metrics'][] => [
    (options) => node.metrics({ process: options?.process ?? false }),
    (options?: { readonly process?: boolean }) => node.metrics(options),
    // @ts-expect-error The option is misspelt.
    () => node.metrics({ proces: false }),
  ]).toBeFunction();
});

test('the queries of a definition get its state, and no other', () => {
  expectTypeOf((): (typeof counter)[] => [
    { ...counter, queries: { ...counter.queries, twice: (state) => 2 * state.n } },
    // @ts-expect-error The query reads another state.
    { ...counter, queries: { total: (state: { total: number }) => state.total } },
  ]).toBeFunction();
});

test('a test calls a query with only the version', () => {
  expectTypeOf((): (number | undefined)[] => {
    const { queries } = defineState({
      name: 'counter',
      initial: { n: 0 },
      mutations: { add: (state) => ++state.n },
      queries: {
        inferred: (state, { plus }: { plus: number }, { version }) => state.n + plus + version,
        annotated: (state, _: object, active: { readonly version: number }) => state.n + active.version,
        short: (state) => state.n,
      },
    });
    const [state, active] = [{ n: 1 }, { version: 1 }];
    return [queries?.inferred(state, { plus: 1 }, active), queries?.annotated(state, {}, active), queries?.short(state)];
  }).toBeFunction();
});
