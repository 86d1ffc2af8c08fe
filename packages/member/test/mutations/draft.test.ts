import { inspect } from 'node:util';
import { describe, expect, it } from 'vitest';
import { plainSize } from '../../src/state/memory/plain-size.ts';
import { recordWrites } from '../../src/state/mutations/draft/record-writes.ts';
import { Overlay } from '../../src/state/mutations/patches/overlay.ts';
import { sizedStore } from '../../src/state/mutations/patches/sized-store.ts';
import { directStore } from '../../src/state/mutations/patches/store.ts';
import { applyWrites, withCopies } from '../../src/state/mutations/patches/writes.ts';
import { randomProgram, randomSource } from '../fixtures/random-programs.ts';

const copyOf = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

it('a draft equals a plain object for random programs, however many patches are pending', () => {
  for (let seed = 1; seed <= Number(process.env['DRAFT_SEEDS'] ?? 150); seed++) {
    const below = randomSource(seed);
    const long = Array.from({ length: seed % 10 === 0 ? 300 : 40 }, (_, i) => (seed % 3 === 0 ? i % 5 : { i }));
    let oracle: object = seed % 7 === 0 ? [long] : { a: long, b: { c: [1, 2], 5: {} } };
    const [leader, follower, overlay] = [copyOf(oracle), copyOf(oracle), new Overlay()];
    const size = { bytes: plainSize(follower) };
    const pending: (() => void)[] = [];
    for (let call = 0; call < 25 && size.bytes < 200_000; call++) {
      const [program, label] = [randomProgram(1000 * seed + call), `seed ${seed}, call ${call}`];
      const seen = program((oracle = copyOf(oracle)));
      const expected = JSON.stringify(oracle);
      const writes = recordWrites(leader, overlay, (draft) => expect(program(draft), label).toBe(seen));
      applyWrites(withCopies(copyOf(writes), follower, directStore), follower, sizedStore(directStore, size));
      expect(JSON.stringify(follower), label).toBe(expected);
      expect(size.bytes, label).toBe(plainSize(follower));

      const own = withCopies(writes, leader, overlay);
      applyWrites(own, leader, overlay);
      const release = overlay.endPatch();
      pending.push(() => {
        applyWrites(own, leader, directStore);
        release();
        expect(JSON.stringify(leader), label).toBe(expected);
      });
      while (below(2) === 0) pending.shift()?.();
    }
    for (const apply of pending) apply();
  }
});

const large = () => ({
  list: Array.from({ length: 3000 }, (_, n) => ({ n })),
  bits: Array.from({ length: 3000 }, (_, n) => (n * n) % 7),
  deep: { byId: Object.fromEntries(Array.from({ length: 3000 }, (_, n) => [`k${n}`, { n }])) },
  other: null as unknown,
});
type Mutation = (state: ReturnType<typeof large>) => unknown;

it.each<Mutation>([
  (s) => s.list.shift() && s.list.push({ n: 0 }),
  (s) => s.list.unshift(...s.list.splice(1500, 1)),
  (s) => (s.list.length = 0),
  (s) => s.list.copyWithin(1000, 1001, 1100),
  (s) => (s.list = s.list.filter(({ n }) => n % 1000 !== 7)),
  (s) => (s.list = s.list.map((item) => ({ ...item, n: item.n === 9 ? 0 : item.n }))),
  (s) => (s.list = [{ n: 1 }, ...s.list.slice(0, -1)]),
  // oxlint-disable-next-line unicorn/no-array-sort -- The draft must handle a sort in place.
  (s) => s.list.push({ n: 5.5 }) && s.list.sort((a, b) => a.n - b.n),
  (s) => (s.bits = s.bits.filter((_, i) => i % 1000 !== 7)),
  (s) => (s.bits = s.bits.map((bit, i) => (i % 1000 === 7 ? 4 : bit))),
  (s) => (s.deep = { ...s.deep, byId: { ...s.deep.byId, x: { n: 1 } } }),
  (s) => (s.deep.byId = { x: { n: 1 }, ...s.deep.byId }),
  (s) => (s.deep.byId = Object.fromEntries(Object.entries(s.deep.byId).slice(2000))),
  (s) => Object.keys(s.deep.byId).map((key, i) => i > 2000 || Reflect.deleteProperty(s.deep.byId, key)),
  (s) => ([s.other, s.deep.byId] = [{ moved: s.deep.byId }, {}]),
])('a patch is as large as the change: %s', (mutation) => {
  const [state, expected] = [large(), large()];
  const writes = recordWrites(state, directStore, mutation);
  expect(JSON.stringify(writes).length).toBeLessThan(200);
  mutation(expected);
  applyWrites(withCopies(writes, state, directStore), state, directStore);
  expect(JSON.stringify(state)).toBe(JSON.stringify(expected));
});

it('a change of a range of a list equals that of a plain list, whatever happens around it', () => {
  for (let seed = 1; seed <= 200; seed++) {
    const change = (list: unknown[]): void => {
      const below = randomSource(seed);
      const from = below(3) * 10;
      for (let i = from; i < from + 40; i++) list[i] = [list[i + 1], { i }, i, list[0]][below(4)];
      for (let count = below(3); count > 0; count--) list.splice(below(7) * 10, below(3), ...[seed, list[5]].slice(below(3)));
      Object.assign(Object(list.at(-below(3))), below(2) === 0 && { seed });
    };
    const [state, expected] = [0, 1].map(() => Array.from({ length: 61 }, (_, n) => ({ n }))) as [object[], object[]];
    change(expected);
    applyWrites(withCopies(recordWrites(state, directStore, change), state, directStore), state, directStore);
    expect(JSON.stringify(state), `seed ${seed}`).toBe(JSON.stringify(expected));
  }
});

describe('a draft', () => {
  it.each<[string, Mutation]>([
    ['state.other.at[0] is a Date', (s) => (s.other = { at: [new Date()] })],
    ['state.deep is a Map', (s) => (s.deep = new Map() as never)],
    ['state.bits[1] is NaN', (s) => (s.bits[1] = Number.NaN)],
    ['state.bits[3000] is undefined', (s) => (s.bits.length = 4e9)],
    ['state.bits[2] is undefined', (s) => Reflect.deleteProperty(s.bits, 2)],
    ['state.bits[0] is undefined', (s) => (s.bits = [undefined as never])],
    ['contains itself', (s) => (s.other = s)],
    ['the key __proto__', (s) => (s.deep.byId['__proto__'] ??= { n: 1 })],
    ['the key __proto__', (s) => (s.other = JSON.parse('{"__proto__":{}}'))],
    ['the key -1', (s) => (s.bits[-1] = 0)],
    ['frozen', (s) => Object.assign(Object.freeze(s.deep), { added: 1 })],
    ['frozen', (s) => (Object.freeze(s.bits) as number[]).shift()],
    ['prototype', (s) => Object.setPrototypeOf(s, null)],
    ['getters', (s) => Object.defineProperty(s, 'other', { get: () => 1, enumerable: true })],
  ])('refuses: %s', (text, mutation) => expect(() => recordWrites(large(), directStore, mutation)).toThrow(text));

  it('can be frozen as immer freezes a result, without freezing the state', () => {
    const freeze = <T>(value: T): T => {
      if (typeof value === 'object' && !Object.isFrozen(value)) Object.values(Object.freeze(value as object)).forEach(freeze);
      return value;
    };
    const state = { part: { list: [{ tags: [1] }], count: 0 } };
    const writes = recordWrites(state, directStore, (draft) => {
      draft.part.list[0]?.tags.push(2);
      draft.part = freeze({ ...draft.part, count: 1 });
      Object.assign(freeze(draft), { ...draft });
      expect([Object.isFrozen(draft.part.list), JSON.stringify(draft.part)]).toEqual([
        true,
        '{"list":[{"tags":[1,2]}],"count":1}',
      ]);
    });
    expect(writes.map(([, path]) => path.join('.'))).toEqual(['part.list.0.tags', 'part.count']);
    expect(Object.isFrozen(state.part.list)).toBe(false);
  });

  it('ends with its call also for a record that was only read', () => {
    let kept = { n: 0 };
    recordWrites(large(), directStore, ({ list }) => (kept = list.find(({ n }) => n === 1) ?? kept));
    expect(() => kept.n).toThrow('after its mutation');
  });

  it('prints like the state, and ends with its call', () => {
    let kept = [0];
    let iterator = kept.values();
    recordWrites({ list: [1] }, directStore, ({ list }) => {
      [kept, iterator] = [list, list.values()];
      expect(inspect(list)).toBe('[ 1 ]');
    });
    for (const use of [() => kept[0], () => (kept[0] = 1), () => Reflect.ownKeys(kept), () => iterator.next()])
      expect(use).toThrow('after its mutation');
  });
});

it.each([[[1, 2]], [{ a: 1, b: 2 }]])('a patch that keeps more members than %j has is refused', (kept) => {
  expect(() => applyWrites([['a', ['kept'], [[1, 2]]]], { kept }, directStore)).toThrow('has too few members');
});
