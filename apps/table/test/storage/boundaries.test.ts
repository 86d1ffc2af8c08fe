import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { isWithin } from '../../src/items/key-ranges.ts';
import { encodeChange } from '../../src/storage/commands.ts';
import { entryChanges } from '../../src/storage/indexes.ts';
import { KeyQueues } from '../../src/storage/key-queues.ts';
import { keyAfter, prefixRange, segmentRange } from '../../src/storage/keys.ts';
import { checkTransactionSize } from '../../src/storage/plans.ts';
import { recordKinds } from '../../src/storage/record-kinds.ts';
import { useToken } from '../../src/storage/tokens.ts';
import { encodeItem } from '../../src/values/item-codec.ts';
import { item } from '../support/tables.ts';

const bytes = (...values: number[]) => Uint8Array.from(values);

test('a token from the last moment of a minute holds for ten whole minutes, and if the clock goes back', () => {
  const { record } = useToken(undefined, bytes(1, 2), 119_999);
  const isHeld = (wallMs: number) => 'refuse' in useToken(record, bytes(1, 2), wallMs);
  expect([0, 719_999, 720_000].map(isHeld)).toEqual([true, true, false]);
  const reasons = [bytes(1, 2), bytes(0, 2), bytes(1, 3)].map((hash) => useToken(record, hash, 0).refuse[0]);
  expect(reasons).toEqual([3, 4, 4]);
});

test.each([1, 3, 7, 1000])('%i segments cover their section without gap or overlap', (total) => {
  const ranges = Array.from({ length: total }, (_, i) => segmentRange(1, i, total));
  expect([...ranges.map(({ start }) => start), bytes(2)]).toEqual([bytes(1, 0, 0, 0, 0), ...ranges.map(({ end }) => end)]);
});

test('a range has its start but not its end, and a page continues at the very next key', () => {
  const range = prefixRange(bytes(1, 255, 255));
  const keys = [bytes(1, 255), bytes(1, 255, 255), bytes(1, 255, 255, 255), bytes(2)];
  expect(keys.map((key) => isWithin(range, key))).toEqual([false, true, true, false]);
  expect(keyAfter(bytes(1))).toEqual(bytes(1, 0));
});

test.each([
  [{ owner: 'a', rank: 1, note: 'x', other: 1 }, ''],
  [{ owner: 'a', rank: 1, note: 'y' }, 'store'],
  [{ owner: 'a', rank: 1, note: 'w' }, 'store'],
  [{ owner: 'a', rank: 2, note: 'x' }, 'remove,store'],
  [{ owner: 'a', rank: 0, note: 'x' }, 'remove,store'],
  [{ owner: 'a' }, 'remove'],
  [{ rank: 1 }, 'remove'],
])('the index entry of an item that becomes %j needs "%s"', (fields, expected) => {
  const index = { name: 'i', keys: [{ name: 'owner' }, { name: 'rank' }], projection: 'INCLUDE', included: ['note'] };
  const [old, next] = [{ owner: 'a', rank: 1, note: 'x' }, fields].map((one) => ({ item: item({ pk: 'k', ...one }) }));
  const changes = entryChanges({ keys: [{ name: 'pk' }], indexes: [index] }, index, old, next);
  expect(changes.map(({ record }) => (record ? 'store' : 'remove')).join()).toBe(expected);
});

test('a check writes nothing, and an update without an expression keeps an item of exactly the allowed size', () => {
  const record = encodeItem(item({ pk: 'k', a: 'b' }));
  const apply = (action: string, maxOldSize: number) =>
    recordKinds.item.apply(record, encodeChange({ action, item: item({ pk: 'k' }) }, 0, maxOldSize), {});
  expect([apply('check', 5), apply('update', 5).record, apply('update', 4)]).toEqual([{}, record, { refuse: bytes(5) }]);
});

test('a transaction may have exactly 4 MiB', () => {
  checkTransactionSize(2 ** 22);
  expect(() => checkTransactionSize(2 ** 22 + 1)).toThrow('4 MB');
});

test('a task waits for all earlier ones that share a key, even if they fail', async () => {
  const [queues, ends] = [new KeyQueues(), new Map()];
  const run = (name: string, ...keys: string[]) =>
    queues.run(keys, () => new Promise((_resolve, reject) => ends.set(name, reject))).catch(() => name);
  const startedAfter = async (name: string) => {
    ends.get(name)(new Error('failed'));
    await setImmediate();
    return [...ends.keys()].join('');
  };
  const tasks = [run('1', 'a'), run('2', 'b'), run('3', 'a', 'b')];
  expect(await startedAfter('2')).toBe('12');
  tasks.push(run('4', 'b'));
  expect([await startedAfter('1'), await startedAfter('3'), await startedAfter('4')]).toEqual(['123', '1234', '1234']);
  await Promise.all(tasks);
});
