import { keyOf, RecordSorter } from '@quorate/shards/internal';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeItemKey } from '../../src/salvage/decode-item-key.ts';
import { rebuildIndexes } from '../../src/salvage/rebuild-indexes.ts';
import { tableReport } from '../../src/salvage/table-report.ts';
import { backfillKey, entryKey, itemKey, tokenKey } from '../../src/storage/keys.ts';
import { encodeItem } from '../../src/values/item-codec.ts';
import { typeOf } from '../../src/values/value.ts';
import { binaries, numbers, texts } from '../support/arbitraries.ts';

const index = { name: 'ages', isGlobal: true, keys: [{ name: 'age', type: 'N' }], projection: 'ALL' };
const table = { keys: [{ name: 'id', type: 'S' }], indexes: [index] };
const person = (age: object) => ({ id: { S: 'ann' }, age });
const [young, old] = [person({ N: '1' }), person({ N: '2' })];
const [key, youngEntry, oldEntry] = [itemKey(table, old), entryKey(table, index, young), entryKey(table, index, old)].map(keyOf);

const spill = (bytes: Uint8Array) => () => bytes;
const keysIn = ({ records }) => [...records()].map(([one]) => one).toReversed();

function spaceWith(item: object, ...otherKeys: string[]) {
  const sorter = new RecordSorter(spill);
  for (const one of [key, ...otherKeys]) sorter.add(one, 1, encodeItem(item));
  const records = sorter.finish();
  return { space: { name: 'people', settings: JSON.stringify(table) }, records, ranges: [{ generation: 3 }] };
}

test("an item's key is decoded into its attributes", async () => {
  const scalars = fc.oneof(
    texts.map((S) => ({ S })),
    numbers.map((N) => ({ N })),
    binaries.map((B) => ({ B })),
  );
  await fc.assert(
    fc.property(scalars, scalars, (a, b) => {
      const keys = Object.entries({ a, b }).map(([name, value]) => ({ name, type: typeOf(value) }));
      expect({ ...decodeItemKey(keys, itemKey({ keys }, { a, b })) }).toEqual({ a, b });
    }),
  );
});

test('indexes are rebuilt from the items, whatever their partitions and a later definition have left', () => {
  const token = keyOf(tokenKey('token'));
  const space = spaceWith(old, youngEntry, keyOf(backfillKey), token);
  rebuildIndexes(space, spill);
  expect([keysIn(space), space.ranges]).toEqual([[key, oldEntry, token], [{ generation: 0 }]]);
  const unfit = spaceWith(person({ BOOL: true }));
  rebuildIndexes(unfit, spill);
  expect(keysIn(unfit)).toEqual([key]);
});

test('the report shows items and shares, and leaves out what concerns only indexes', () => {
  const range = (start: string, end?: string) => ({ space: 'people', start, end });
  const [items, entries] = [range('\0\u00C0', '\u0001a'), range('\u0001a')];
  const writes = [
    { space: 'people', key, values: { before: encodeItem(young), after: undefined } },
    { space: 'people', key: youngEntry },
  ];
  const report = {
    partitions: [],
    lost: [items, entries],
    outdated: [entries],
    inDoubt: [{ writes, missing: [entries] }],
    possiblyTorn: [
      { writes, missing: [entries] },
      { writes: [{ space: 'people', key }], missing: [items] },
    ],
  };
  const item = { table: 'people', key: { id: { S: 'ann' } } };
  expect(JSON.parse(JSON.stringify(tableReport({ spaces: [spaceWith(old, oldEntry)], report })))).toEqual({
    tables: [{ name: 'people', items: 1, lostShare: 0.25, outdatedShare: 0, partitions: [] }],
    inDoubt: [{ writes: [{ ...item, before: young, after: null }], missingIn: [] }],
    possiblyTorn: [{ writes: [item], missingIn: ['people'] }],
  });
});
