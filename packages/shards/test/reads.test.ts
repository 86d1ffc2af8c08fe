import { describe, expect, test } from 'vitest';
import { readKeys, readPage, readTwice } from '../src/calls/reads.ts';
import { endOfKeys } from '../src/keys.ts';
import { topSlice } from '../src/splits/split-keys.ts';
import { idOf, look, put } from './support/machine.ts';
import { notApplied, ScriptedSpace } from './support/scripted-space.ts';

const until = { deadlineMs: 5000 };
const keysOf = (keys: string) => keys.split('').map((key) => ({ space: 1, key }));
const together = (space, keys: string) => space.node.call((done) => readTwice(space, keysOf(keys), until, done), 100);
const read = (space, key: string, isLocal = false) =>
  space.node.call((done) => readKeys(space, keysOf(key), { until, isLocal }, done), 100);
const range = { start: '', end: endOfKeys, isReverse: false, isLocal: false, maxEntries: 99, maxBytes: 999, until };
const page = (space, more) => space.node.call((done) => readPage(space, 1, { ...range, ...more }, done), 100).result;

/** Partition 1 has handed the keys from `m` on to partition 2, which the directory does not know yet. */
function afterSplit() {
  const space = new ScriptedSpace(['']);
  const source = space.partitions[1];
  for (const key of 'amz') source.run(put(key, 'x'));
  source.apply({ do: 'close', start: 'm', end: endOfKeys, to: 2 });
  space.add(2).apply({ do: 'adopt', ...topSlice(source.machine, 'm', 1e6) });
  source.apply({ do: 'release', start: 'm', to: 2 });
  return space;
}

describe('a read of several keys', () => {
  test('takes one linearizable round within a partition, and two across partitions', () => {
    const space = afterSplit();
    expect(together(space, 'za').result).toMatchObject([{ version: 3 }, { version: 1 }]);
    together(space, 'mz');
    expect(space.sent.join()).toBe('get 1,get 2,get 1,get 2,get 1,get 2');
  });

  test.each([
    ['is written', ['x']],
    ['is created and deleted', ['x', '']],
  ])('has no result while one key %s between the rounds', (_case, texts) => {
    const space = new ScriptedSpace();
    space.on('get 2', (deliver) => texts.map((text) => space.partitions[1].run(put('a', text))) && deliver(), Infinity);
    expect(together(space, 'az')).toStrictEqual({ error: undefined, result: undefined });
  });

  test('has no partial result if a partition fails or stays locked', () => {
    const space = new ScriptedSpace();
    space.on('get 1', () => notApplied());
    expect(together(space, 'az').error.code).toBe('E_UNAVAILABLE');
    space.partitions[1].prepare(idOf(1), put('b', 'x'));
    const outcome = together(space, 'ab');
    space.node.advance(1000);
    expect(outcome).toStrictEqual({ error: undefined, result: undefined });
  });
});

describe('a read of a locked key', () => {
  test('waits for the commit, unless it is local', () => {
    const space = new ScriptedSpace();
    space.partitions[1].prepare(idOf(1), put('a', 'x'));
    const outcome = read(space, 'a');
    expect(read(space, 'a', true).result.results).toMatchObject([{ version: 0 }]);
    expect([space.sent, space.node.asked[0].body.ordinal]).toEqual([['get 1', 'get 1 local'], 2]);
    space.node.advance(2500);
    space.partitions[1].apply({ do: 'commit', id: idOf(1) });
    space.partitions[1].prepare(idOf(2), put('a', 'y'));
    const next = read(space, 'a');
    space.node.advance(5000);
    expect([outcome.result.results[0].version, next.error.code]).toEqual([1, 'E_CONFLICT']);
  });

  test.each([1, 2])('is not answered by a replica that is %i commands behind the lock', (lag) => {
    const partition = new ScriptedSpace().partitions[1];
    const replies = [];
    partition.waits.add({ ask: 'get', isLocal: false, keys: ['a'] }, 1 + lag, 1000, (reply) => replies.push(reply));
    if (lag === 2) partition.run(look('a'));
    partition.prepare(idOf(1), put('a', 'x'));
    partition.apply({ do: 'commit', id: idOf(1) });
    expect(replies).toMatchObject([{ results: [{ version: 1 }] }]);
  });
});

test.each([
  [{}, 'a', 'm'],
  [{ start: 'm' }, 'mz', endOfKeys],
  [{ isReverse: true }, 'zm', 'm'],
  [{ isReverse: true, end: 'm' }, 'a', ''],
  [{ isReverse: true, end: 'm\0' }, 'm', 'm'],
])('a page of %j ends at the bound of its partition', (query, keys, next) => {
  const space = afterSplit();
  const check = () => expect(page(space, query)).toMatchObject({ entries: keys.split('').map((key) => [key, {}]), next });
  check();
  read(space, 'z');
  check();
  space.node.apply({ do: 'endSplit', space: 1, group: space.node.apply({ do: 'split', space: 1, group: 1, start: 'm' }) });
  check();
});

test('calls go to the source of a split, except for the keys that it has handed over', () => {
  const { node, ranges } = new ScriptedSpace(['']);
  const owners = () => ['l', 'm', 's', 'x'].map((key) => ranges.find(1, key)).join('');
  node.apply({ do: 'split', space: 1, group: 1, start: 'm' });
  expect(owners()).toBe('1111');
  for (const start of ['x', 's', 'x']) ranges.learn(1, 1, { start, end: endOfKeys, to: 2 });
  expect(owners()).toBe('1122');
  node.apply({ do: 'endSplit', space: 1, group: 2 });
  expect(owners()).toBe('1222');
  node.apply({ do: 'dropSpace', space: 1, force: false });
  expect(owners()).toBe('');
});

test('a transaction follows keys that have moved', () => {
  const space = afterSplit();
  space.transact([put('a', 'new'), put('m', 'new')]);
  expect([space.partitions[1].get('a'), space.partitions[2].get('m')]).toEqual(['new', 'new']);
});
