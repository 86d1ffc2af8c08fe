import { describe, expect, test } from 'vitest';
import { defineState } from '../../src/index.ts';
import { recordWrites } from '../../src/state/mutations/draft/record-writes.ts';
import { directStore } from '../../src/state/mutations/patches/store.ts';
import { applyWrites, withCopies } from '../../src/state/mutations/patches/writes.ts';
import { Deployed } from '../fixtures/deploys.ts';

const names = Object.getOwnPropertyNames(Object.prototype);
const storable = names.filter((name) => name !== '__proto__');
/** Returns the names that an object seems to have. */
const found = (object) => names.filter((name) => object[name] !== undefined || name in object);

function mutated(mutate: (state) => unknown, state: object = { map: {}, list: [{}] }): object {
  applyWrites(withCopies(recordWrites(state, directStore, mutate), state, directStore), state, directStore);
  return state;
}

describe('in a mutation', () => {
  test.each<[string, (state) => object]>([
    ['the state', (s) => s],
    ['a stored object', (s) => s.map],
    ['a stored item', (s) => s.list[0]],
    ['a frozen draft', (s) => Object.freeze(s.map)],
    ['the value of an assignment', (s) => (s.a ??= {})],
    ['a chain of assignments', (s) => (((s.a ??= {}).b ??= {}).c ??= {})],
    ['a part of a new object', (s) => (s.a = { b: [{ c: {} }] }).b[0].c],
    ['a new item', (s) => s.list.push({}) && s.list[1]],
    ['an item of a new list', (s) => ((s.a = [])[0] = { b: {} }).b],
    ['a copy', (s) => (s.map = { ...s.map })],
    ['a replaced part of a new object', (s) => Object.assign((s.a = { b: null }), { b: {} }) && s.a.b],
    ['a frozen new object', (s) => (s.a = Object.freeze({ b: Object.freeze({}) })) && s.a.b],
  ])('%s inherits no name', (_, reach) => {
    mutated((state) => expect(found(reach(state))).toEqual([]));
  });

  test.each(storable)('%s is a key at any depth', (name) => {
    const state = mutated((s) => ([name, name, name].reduce((owner, key) => (owner[key] ??= {}), s).text = 'a'), {});
    expect(JSON.stringify(state)).toBe(`{"${name}":{"${name}":{"${name}":{"text":"a"}}}}`);
  });

  test('__proto__ is refused in a new object too, and reaches no prototype', () => {
    const write = (s) => ((((s.a ??= {}).b ??= {})['__proto__'] ??= {}).leaked = 1);
    expect(() => mutated(write)).toThrow('the key __proto__');
    expect('leaked' in {}).toBe(false);
  });

  test('a new object keeps its identity, and gets its prototype back even if the mutation throws', () => {
    const constant = { inner: {}, list: [] as object[] };
    const mutate = (s): never => {
      s.list.push(constant);
      expect([
        s.list.indexOf(constant),
        Object.prototype.isPrototypeOf.call(Array.prototype, s.list[1].list),
        `${s.map} ${s.list[1]}`,
      ]).toEqual([1, true, '[object Object] [object Object]']);
      expect(structuredClone(constant)).toStrictEqual({ inner: {}, list: [] });
      throw new Error('refused');
    };
    expect(() => mutated(mutate)).toThrow('refused');
    const expected = [Object.prototype, Object.prototype, Array.prototype];
    expect([constant, constant.inner, constant.list].every((part, i) => Object.getPrototypeOf(part) === expected[i])).toBe(true);
  });

  test('a new object passes the tests of immer and Redux for a plain one', () => {
    mutated((s) => {
      const prototype = Object.getPrototypeOf((s.a = {}));
      expect([Object.hasOwn(prototype, 'constructor'), prototype.constructor === Object]).toEqual([true, true]);
      expect([Object.getPrototypeOf(prototype), Object.getPrototypeOf(s.map) === Object.prototype]).toEqual([null, true]);
    });
  });

  test('a loop that fills a new object does not search it at each read', () => {
    let reads = 0;
    const counted = Object.defineProperty({}, 'n', { enumerable: true, get: () => ++reads });
    mutated((s) => {
      s.a = { counted };
      for (let i = 0; i < 3000; i++) s.a[`k${i}`] = {};
      expect(found(s.a.k2999)).toEqual([]);
    });
    expect(reads).toBeLessThan(300);
  });
});

const look = (state) => [state, state.map, state.list[0]].flatMap(found);
const count = (state, { words }) => words.forEach((word) => (state.map[word] = (state.map[word] ?? 0) + 1));
const base = { name: 'words', initial: { map: {}, list: [{}] }, queries: { look } };

test.each(['mutations', 'commands'])('the queries and selectors of a state with %s find no inherited name', async (kind) => {
  const state = defineState({ ...base, [kind]: { count } } as never);
  const cluster = await new Deployed({ state }, ['a']).start();
  const client = cluster.connect(['a'], { state });
  for (const reader of [cluster.get('a'), client])
    for (const read of [look, { type: 'look' }]) {
      const watch = reader.watch(read);
      expect([await cluster.world.run(reader.read(read)), (await cluster.world.run(watch.next())).value]).toEqual([[], []]);
      await cluster.world.run(watch.return());
    }
  expect(structuredClone(await cluster.world.run(client.read((all) => all)))).toStrictEqual(base.initial);
  expect(await cluster.world.run(client.read((all) => all))).toStrictEqual(base.initial);
  await cluster.world.run(client.close());
});

test('inherited names are keys of a large map, through a snapshot and a restart', async () => {
  const state = defineState({ ...base, mutations: { count } });
  const cluster = await new Deployed({ state }).start();
  const words = [...Array.from({ length: 5000 }, (_, i) => `w${i}`), ...storable];
  await cluster.send('a', { type: 'count', words });
  await cluster.world.run(cluster.get('b').snapshot());
  await cluster.deploy(state, ['b']);
  await cluster.send('b', { type: 'count', words: storable });
  const counts = await cluster.world.run(cluster.get('b').read(({ map }) => storable.map((name) => map[name])));
  expect([counts, cluster.errors]).toEqual([storable.map(() => 2), []]);
});

test('commands and upgrade see ordinary objects', async () => {
  const first = { ...base, commands: { has: ({ map }) => map.hasOwnProperty('a') } };
  const upgrade = (state) => void (state.kind = typeof state.map.toString);
  const cluster = await new Deployed({ state: defineState({ ...first, version: 2, upgrade }) }, ['a']).start();
  expect([await cluster.send('a', { type: 'has' }), await cluster.states()]).toMatchObject([false, [{ kind: 'function' }]]);
});
