import { defineState } from '@quorate/member';
import { expect, expectTypeOf, test } from 'vitest';
import { testCluster } from '../../src/index.ts';

const sum = defineState({
  name: 'sum',
  initial: { total: 0 },
  commands: { add: (state) => ++state.total },
  queries: { total: (state) => state.total },
});

test('the members and clients of a test cluster take typed queries', async () => {
  await using cluster = await testCluster({ state: sum });
  const client = cluster.connect();
  await client.execute({ type: 'add' }, { id: 'x' });
  const totals = [await cluster.members.n1.read({ type: 'total' }), await client.read({ type: 'total' })];
  expectTypeOf(totals).toEqualTypeOf<number[]>();
  expect(totals).toEqual([1, 1]);
});
