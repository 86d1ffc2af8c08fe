import { describe, expect, it } from 'vitest';
import { recordWrites } from '../../src/state/mutations/draft/record-writes.ts';
import { directStore } from '../../src/state/mutations/patches/store.ts';
import { readOnly, Views } from '../../src/state/read-only.ts';
import { randomSource } from '../fixtures/random-programs.ts';
import { changingScan, randomScan } from '../fixtures/random-scans.ts';

const seeds = Array.from({ length: 600 }, (_, i) => i + 1);
const listOf = (seed: number): unknown[] => Array.from({ length: seed % 9 }, (_, i) => [{ i }, i, [i], null][(seed + i * i) % 4]);

it('a scan of a draft equals that of a plain list, while its callback changes the list', () => {
  for (const seed of seeds) {
    const scan = (list: unknown[]): string =>
      JSON.stringify([
        changingScan(
          list,
          randomSource(seed),
          () => ({ seed }),
          (item) => item,
        ),
        list,
      ]);
    recordWrites(listOf(seed), directStore, (draft) => expect(scan(draft), `seed ${seed}`).toBe(scan(listOf(seed))));
  }
});

it('a scan of a read-only view equals that of a plain list, also with holes, repeated objects, and frozen lists', () => {
  for (const seed of seeds) {
    const list = listOf(seed);
    if (seed % 2 === 0) list.push(...list.slice(0, 2));
    if (seed % 3 === 0) Reflect.deleteProperty(list, 1);
    else if (seed % 5 === 0) Object.freeze(list);
    const scan = (scanned: unknown[]): unknown[] => randomScan(scanned, randomSource(seed), () => undefined);
    expect(scan(readOnly({ list }).list), `seed ${seed}`).toEqual(scan(list));
  }
});

describe('a view of a long list in a tree', () => {
  const longList = (): unknown[] => Array.from({ length: 64 }, (_, i) => [{ i }, [{ i }], null, { i }, i][i % 5]);
  const viewOf = (list: unknown[], history: 'patches' | 'commands' = 'patches') =>
    new Views({ history, callLimit: undefined }).of(list) as unknown[];

  it('is scanned like a plain list', () => {
    for (const seed of seeds.slice(0, 100)) {
      const scan = (list: unknown[]): unknown[] => randomScan(list, randomSource(seed), () => undefined);
      expect(scan(viewOf(longList())), `seed ${seed}`).toEqual(scan(longList()));
    }
  });

  it('has one view of each record, however that is reached', () => {
    const view = viewOf(longList());
    const ways = [
      [...view],
      view.slice(),
      Object.values(Object.getOwnPropertyDescriptors(view)).map(({ value }) => value as unknown),
    ];
    for (const items of ways) expect(view.every((item, i) => item === items[i])).toBe(true);
    expect(() => Object.assign(view[3] as object, { i: 0 })).toThrow('must not modify');
    expect(Reflect.get(view, '__proto__')).toHaveLength(0);
  });

  it('follows later changes of the list', () => {
    const list = longList();
    const view = viewOf(list);
    expect(view[0]).toEqual({ i: 0 });
    list.unshift({ i: -1 });
    expect([view[0], view[1]]).toEqual([{ i: -1 }, { i: 0 }]);
  });

  it('is not assumed for commands, which can put an object in two places', () => {
    const list = longList();
    const view = viewOf([...list, list[0]], 'commands');
    expect(view.at(-1)).toBe(view[0]);
  });
});

it('a scan of a view gives out only views, and skips undefined items as `in` does', () => {
  const view = readOnly([{ n: 1 }, undefined]);
  for (const item of [view.find(() => true), ...view.filter(() => true), view.values().next().value])
    expect(() => Object.assign(item as object, { n: 2 })).toThrow('must not modify');
  expect([1 in view, view.filter(() => true).length]).toEqual([false, 1]);
});

it('a view keeps the methods that a list has of its own', () => {
  const list = Object.assign([1], { find: () => 'own' });
  expect(readOnly(list).find()).toBe('own');
});
