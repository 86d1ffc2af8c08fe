import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, onTestFinished, test, vi } from 'vitest';
import { StatusResponse } from '@quorate/codec-protobuf/etcd';
import { Method } from '../../../src/store/index.ts';
import { replyHeadBytes } from '../../../src/store/encoding/reply.ts';
import { StreamedReply } from '../../../src/store/operations/streamed-reply.ts';
import { MvccStore } from '../../../src/store/mvcc/mvcc-store.ts';
import { Status } from '../../../src/store/status.ts';
import { StoreDriver } from '../../fixtures/store-driver.ts';

function sizeOf(store: StoreDriver): number {
  const reply = store.machine.query(Uint8Array.of(Method.sizeQuery));
  return StatusResponse.decode(reply.subarray(replyHeadBytes))?.dbSize ?? -1;
}

const whole = {
  rangeEnd: '',
  limit: 0,
  sortOrder: 0,
  sortTarget: 0,
  keysOnly: false,
  countOnly: false,
  minMod: 0,
  maxMod: 0,
  minCreate: 0,
  maxCreate: 0,
};

function put(store: StoreDriver, key: string): void {
  store.put({ key, value: 'x'.repeat(100), prevKv: false, ignoreValue: false });
}

test('the commands after a compaction each do a little of its work', () => {
  const store = new StoreDriver();
  for (let i = 0; i < 4000; i++) put(store, `k${i >> 1}`);
  const full = sizeOf(store);
  store.compact(4001);
  expect(sizeOf(store)).toBe(full);
  put(store, 'other');
  const afterOne = sizeOf(store);
  expect(afterOne).toBeLessThan(full);
  expect(afterOne).toBeGreaterThan(full * 0.9);
  for (let i = 0; i < 70; i++) put(store, 'other');
  expect(sizeOf(store)).toBeLessThan(full * 0.6);
});

test('a deleted key leaves nothing behind once it is compacted', () => {
  const store = new StoreDriver();
  put(store, 'a');
  store.remove({ key: 'a', rangeEnd: '', prevKv: false });
  store.compact(3);
  store.remove({ key: 'nothing', rangeEnd: '', prevKv: false });
  expect(sizeOf(store)).toBe(0);
  put(store, 'a');
  const before = store.events.at(-1)?.previous();
  expect(before).toBeUndefined();
  expect(store.events.at(-1)).toMatchObject({ type: 'put', createRevision: 4, modRevision: 4, version: 1 });
});

test('the version current at the compaction revision stays readable, and those that it superseded are gone', () => {
  const store = new StoreDriver();
  put(store, 'a');
  put(store, 'a');
  put(store, 'a');
  store.compact(3);
  put(store, 'b');
  const read = (revision: number): ReturnType<StoreDriver['range']> => store.range({ ...whole, key: 'a', revision });
  expect(read(2)).toHaveProperty('error');
  expect(read(3)).toMatchObject({ count: 1, kvs: [{ version: 2 }] });
  expect(read(0)).toMatchObject({ count: 1, kvs: [{ version: 3 }] });
});

test('an event gives access to the previous version', () => {
  const store = new StoreDriver();
  put(store, 'a');
  put(store, 'a');
  store.remove({ key: 'a', rangeEnd: '', prevKv: false });
  const [created, changed, deleted] = store.events;
  expect(created?.previous()).toBeUndefined();
  expect(changed?.previous()).toMatchObject({ type: 'put', modRevision: 2, version: 1, value: created?.value });
  expect(deleted?.previous()).toMatchObject({ type: 'put', modRevision: 3, version: 2, value: changed?.value });
  expect(deleted).toMatchObject({ type: 'delete', modRevision: 4, version: 0, sub: 0 });
});

test('the sweep pauses for defragmentation if holes take too much memory, and still finishes', () => {
  const store = new MvccStore();
  const { arena } = store.histories;
  const value = new Uint8Array(3000);
  const change = (key: number): void => {
    store.begin();
    store.put(Uint8Array.of(key >>> 8, key & 255), value);
    store.commit();
  };
  // Every tenth put creates a new key, so that no chunk becomes empty by itself; the others change 100 keys in turn.
  for (let i = 0; i < 10_000; i++) change(i % 10 === 0 ? i : 20_000 + (i % 100));
  const full = store.bytes;
  store.compact(10_001);
  for (let i = 0; i < 400; i++) {
    change(0);
    expect(arena.heldBytes).toBeLessThan(3.3 * arena.liveBytes);
  }
  expect(store.bytes).toBeLessThan(full * 0.16);
  expect(arena.isTidy).toBe(true);
});

test('a command frees a limited part of the versions of one key', () => {
  const store = new MvccStore();
  for (let i = 0; i < 5001; i++) {
    if (i === 5000) store.compact(store.revision);
    store.begin();
    store.put(Uint8Array.of(1), Uint8Array.of(2));
    store.commit();
  }
  expect(store.histories.versionCount).toBeGreaterThan(4900);
  while (store.tidy());
  expect(store.histories.versionCount).toBe(2);
});

test('the next command releases the memory of compacted versions', async () => {
  const store = new MvccStore();
  const change = (): WeakRef<object> => {
    store.begin();
    store.put(Uint8Array.of(1), new Uint8Array(100_000));
    const { chunk } = store.changes.last();
    store.commit();
    return new WeakRef(chunk);
  };
  const records = Array.from({ length: 20 }, change);
  store.compact(store.revision);
  change();
  // A WeakRef keeps its target until the turn ends.
  await new Promise((resolve) => void setImmediate(resolve));
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  expect(records.filter((record) => record.deref() !== undefined)).toHaveLength(1);
});

test('a compaction keeps up with commands that change many keys each', () => {
  const store = new MvccStore();
  for (let command = 0; command < 100; command++) {
    store.begin();
    for (let key = 0; key < 128; key++) store.put(Uint8Array.of(key), Uint8Array.of(1));
    store.commit();
    store.compact(store.revision);
  }
  expect(store.histories.versionCount).toBeLessThanOrEqual(3 * 128);
});

test.each(['none', 'descend'] as const)('a streamed reply in the order %s survives the reuse of rows and chunks', (order) => {
  const store = new StoreDriver({ keys: 3, bytes: 1000 });
  for (let i = 0; i < 120; i++) put(store, `k${i % 40}`);
  const all = { ...whole, key: 'a', rangeEnd: 'z', revision: 0, sortOrder: order === 'none' ? 0 : 2 };
  const expected = store.range(all);
  store.compact(store.machine.store.revision);
  let changes = 0;
  store.between = () => {
    put(store, `k${changes++ % 50}`);
    store.compact(store.machine.store.revision);
    store.machine.tidy();
  };
  expect(store.range(all)).toEqual(expected);
  expect(changes).toBeGreaterThan(100);
});

test('a reply whose revision is compacted before its first step reads nothing more', () => {
  const store = new MvccStore();
  const steps = vi.fn<() => void>();
  const hold = vi.spyOn(store, 'hold');
  const answer = new StreamedReply(
    store,
    (function* () {
      steps();
      yield;
      return Status.ok;
    })(),
  );
  Object.assign(hold.mock.results[0]?.value as object, { isLost: true });
  expect([answer.next(100)?.[0], steps.mock.calls.length]).toEqual([Status.compacted, 0]);
});

test('E_COMPACTED: repeating a query whose revision was compacted succeeds', () => {
  const store = new StoreDriver({ ...new MvccStore().pace, bytes: 1000 });
  for (let i = 0; i < 10; i++) put(store, `k${i}`);
  const all = { ...whole, key: 'a', rangeEnd: 'z', revision: 0 };
  const expected = store.range(all);
  // A compaction takes a hold away only after 64 MiB of writes, so the loss is imitated.
  const hold = vi.spyOn(MvccStore.prototype, 'hold');
  onTestFinished(() => hold.mockRestore());
  let chunks = 0;
  store.between = () => void Object.assign(hold.mock.results[0]?.value as object, { isLost: ++chunks > 3 });
  expect(() => store.range(all)).toThrow(/^E_COMPACTED: .*Repeat the query/u);
  expect(store.range(all)).toEqual(expected);
});
