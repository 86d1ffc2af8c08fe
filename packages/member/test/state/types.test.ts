import { expect, expectTypeOf, test } from 'vitest';
import { defineState } from '../../src/index.ts';
import type { Leadership, MemberOf, StateMember } from '../../src/index.ts';
import { Cluster } from '../fixtures/cluster.ts';

type Json = null | boolean | number | string | Json[] | { [key: string]: Json };
type Reader<State> = Pick<StateMember<State, never, unknown>, 'read'>;
type FixedJson = string | readonly FixedJson[] | { readonly [key: string]: FixedJson };
type Formula = ['sum', Formula, Formula] | ['number', number];
type Id = string & { readonly brand: 'id' };

interface Shop {
  total: number;
  orders: { id: Id; tags: string[]; note?: string }[];
  byName: Record<string, { count: number }>;
  pair: [number, { a: number }];
  fixed: readonly string[];
  either: { kind: 'a'; a: number } | { kind: 'b'; list: number[] } | null;
  extra: Json;
  formula?: Formula;
  settings?: FixedJson;
}

const initial: Shop = { total: 0, orders: [], byName: {}, pair: [0, { a: 0 }], fixed: [], either: null, extra: null };
const shop = defineState({ name: 'shop', initial, commands: { add: (state, { n }: { n: number }) => (state.total += n) } });

async function open() {
  const cluster = await new Cluster({ state: shop }, ['a']).start();
  return { member: cluster.get('a') as unknown as MemberOf<typeof shop>, run: cluster.world.run.bind(cluster.world) };
}

test('a read that modifies the state is refused', async () => {
  const { member, run } = await open();
  const reads = [
    member.read((state) => (state.total = 1)),
    member.read((state) => (state.byName['a'] = { count: 1 })),
    member.read((state) => state.orders.pop()),
    member.read((state) => (state.orders[0] = { id: 'a' as Id, tags: [] })),
  ];
  for (const outcome of await run(Promise.allSettled(reads))) expect(outcome).toMatchObject({ reason: { code: 'E_USAGE' } });
});

test('results are ordinary values, and functions of the plain type of the state are accepted', async () => {
  const { member, run } = await open();
  const count = (orders: Shop['orders']): number => orders.length;
  const select = <T>(look: (state: Shop) => T): Promise<T> => member.read(look);
  const whole = <S>(any: Reader<S>): Promise<S> => any.read((state) => state);
  const totalOf = <S extends { total: number }>(any: Reader<S>) => any.read((state) => state.total);
  const double: Reader<Shop> = { read: (look) => Promise.resolve(look(initial)) };
  const copy = await run(member.read((state) => state));
  expectTypeOf(copy.orders).toEqualTypeOf<Shop['orders']>();
  expectTypeOf(member.read(({ extra }) => extra)).resolves.toExtend<Json>();
  expectTypeOf(member.read(({ either, pair }) => ({ either, pair }))).resolves.toEqualTypeOf<Pick<Shop, 'either' | 'pair'>>();
  expectTypeOf(member.read(({ orders }) => [0, orders] as const)).resolves.toEqualTypeOf<readonly [0, Shop['orders']]>();
  expectTypeOf(member.read(({ byName }) => Object.entries(byName))).resolves.toEqualTypeOf<[string, { count: number }][]>();
  expectTypeOf(member.read(({ fixed }) => fixed)).resolves.toEqualTypeOf<readonly string[]>();
  expectTypeOf(member.read(({ formula }) => formula)).resolves.toExtend<Formula | undefined>();
  const settings: Promise<FixedJson | undefined> = member.read((state) => state.settings);
  expect(await run(settings)).toBeUndefined();
  copy.total = 1;
  copy.orders.push({ id: 'a' as Id, tags: [] });
  (await run(member.read(({ orders }) => orders.map(({ tags }) => tags))))[0]?.push('x');
  const reads = [
    member.read((state) => count(state.orders)),
    member.read((state) => [...state.orders].toSorted((a, b) => a.tags.length - b.tags.length).length),
    member.read((state) => state.orders.slice().push({ id: 'a' as Id, tags: [] }) - 1),
    member.read((state) => {
      let { orders } = state;
      orders = orders.filter(({ tags }) => tags.length > 0);
      return orders.push({ id: 'a' as Id, tags: [] }) - 1;
    }),
    member.read(({ orders }) => orders.reduce((sum, { tags }) => sum + tags.length, 0)),
    member.read(
      ({ orders }) => orders.find(({ tags }) => tags.includes('x'))?.tags.length ?? orders.flatMap(({ tags }) => tags).length,
    ),
    select((state) => state.total),
    whole<Shop>(member).then(({ total }) => total),
    totalOf<Shop>(member),
    double.read((state) => state.total),
  ];
  expect(await run(Promise.all(reads))).toEqual(reads.map(() => 0));
});

test("a task's execute is typed like the member's, and a task may ignore it", async () => {
  const { member, run } = await open();
  const stop = new AbortController();
  const replies: number[] = [];
  const plain = ({ token }: Leadership): number => token;
  await run(
    Promise.all([
      member.whileLeader(plain, stop),
      member.whileLeader(async ({ execute }) => {
        replies.push(await execute({ type: 'add', n: 2 }, { id: 'once' }));
        stop.abort();
      }, stop),
    ]),
  );
  expect(replies).toEqual([2]);
});
