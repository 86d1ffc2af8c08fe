import * as fc from 'fast-check';
import { StatusResponse } from '@quorate/codec-protobuf/etcd';
import { crc32 } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { kvStateMachine, Method, replyStatus, Status } from '../../../src/store/index.ts';
import { memberAttributesCommand } from '../../../src/store/operations/member-attributes.ts';
import { replyHeadBytes, replyRevision } from '../../../src/store/encoding/reply.ts';
import type { KvStateMachine } from '../../../src/store/index.ts';
import { StoreDriver } from '../../fixtures/store-driver.ts';
import { scaled } from '../../../../../tests/support/test-size.ts';

function fill(store: StoreDriver, from: number, to: number): void {
  for (let i = from; i < to; i++) {
    // Each lease gets ten keys, and ends 500 puts later.
    const lease = store.version > 1 && i % 100 < 10 ? BigInt(1 + Math.floor(i / 100)) : 0n;
    if (lease > 0n) store.grant(lease);
    if (lease > 5n) store.revoke(lease - 5n);
    store.put({ key: `k${(i * 37) % 1000}`, value: `v${i}`, lease, prevKv: false, ignoreValue: false });
    if (i % 5 === 0) store.remove({ key: `k${(i * 11) % 1000}`, rangeEnd: '', prevKv: false });
  }
}

function restored(chunks: readonly Uint8Array[]): KvStateMachine {
  const machine = kvStateMachine();
  const sink = machine.restore();
  for (const chunk of chunks) sink.write(chunk);
  sink.finish();
  return machine;
}

function sizeOf(store: StoreDriver): number {
  const reply = store.machine.query(Uint8Array.of(Method.sizeQuery));
  return StatusResponse.decode(reply.subarray(replyHeadBytes))?.dbSize ?? -1;
}

function drain(machine: KvStateMachine, bytes = 100): Uint8Array[] {
  const reader = machine.snapshot();
  const chunks: Uint8Array[] = [];
  for (let chunk = reader.next(bytes); chunk !== undefined; chunk = reader.next(bytes)) chunks.push(chunk.slice());
  reader.close();
  return chunks;
}

describe.each([1, 2])('a snapshot of version %i', (version) => {
  test('shows the state at its start, while writes, deletions and compactions continue', () => {
    const store = new StoreDriver(undefined, version);
    fill(store, 0, 1500);
    store.compact(500);
    const hash = store.machine.stateHash();
    const reader = store.machine.snapshot();
    const chunks: Uint8Array[] = [];
    for (let i = 1500; ; i++) {
      const chunk = reader.next(500);
      if (chunk === undefined) break;
      expect(chunk.length).toBeLessThanOrEqual(500);
      chunks.push(chunk.slice());
      fill(store, i, i + 1);
      if (i === 1600) store.compact(1700);
    }
    reader.close();
    expect(restored(chunks).stateHash()).toBe(hash);
    expect(store.machine.stateHash()).not.toBe(hash);
  });

  test('lets compaction continue once it is closed, even before its end', () => {
    const store = new StoreDriver(undefined, version);
    fill(store, 0, 3000);
    const reader = store.machine.snapshot();
    reader.next(10);
    store.compact(3000);
    fill(store, 3000, 3100);
    const held = sizeOf(store);
    reader.close();
    reader.close();
    expect(reader.next(10)).toBeUndefined();
    fill(store, 3100, 3300);
    expect(sizeOf(store)).toBeLessThan(held);
  });

  test('contains what a later compaction needs, so a restored member frees the same versions as the others', () => {
    const sizes = [false, true].map((isRestored) => {
      const store = new StoreDriver(undefined, version);
      fill(store, 0, 3000);
      if (isRestored) store.restart(1000);
      const full = sizeOf(store);
      store.compact(3000);
      fill(store, 3000, 3100);
      expect(sizeOf(store)).toBeLessThan(full);
      return sizeOf(store);
    });
    expect(sizes[1]).toBe(sizes[0]);
  });

  test('keeps the revision, even if a compaction removed the newest change', () => {
    const store = new StoreDriver(undefined, version);
    store.put({ key: 'a', value: '1', prevKv: false, ignoreValue: false });
    store.remove({ key: 'a', rangeEnd: '', prevKv: false });
    store.compact(3);
    // This command sweeps the compacted versions.
    store.remove({ key: 'nothing', rangeEnd: '', prevKv: false });
    store.restart(7);
    expect(replyRevision(store.machine.query(Uint8Array.of(Method.sizeQuery)))).toBe(3);
    expect(store.put({ key: 'a', value: '2', prevKv: false, ignoreValue: false })).toMatchObject({ revision: 4 });
  });

  test('holds what members published', () => {
    const store = new StoreDriver(undefined, version);
    store.apply(Method.memberAttributes, memberAttributesCommand(7, { name: 'n7', clientUrls: ['http://a:1'] }).subarray(1));
    const copy = restored(drain(store.machine));
    const ask = Uint8Array.of(Method.membersQuery);
    expect(copy.query(ask)).toEqual(store.machine.query(ask));
    expect(copy.query(ask).length).toBeGreaterThan(9);
  });

  test('that is truncated, corrupt or not a snapshot is rejected, and the state is unchanged', () => {
    const store = new StoreDriver(undefined, version);
    fill(store, 0, 50);
    const bytes = Uint8Array.from(drain(store.machine).flatMap((chunk) => Array.from(chunk)));
    expect(() => restored([])).toThrow(/^E_SNAPSHOT_MALFORMED/);
    expect(() => restored([bytes.subarray(0, -1)])).toThrow(/^E_SNAPSHOT_MALFORMED/);
    expect(() => restored([bytes, Uint8Array.of(0)])).toThrow(/^E_SNAPSHOT_MALFORMED/);
    expect(() => restored([Uint8Array.of(1, 2, 3, 4, 5)])).toThrow(/^E_SNAPSHOT_MALFORMED/);
    const hash = store.machine.stateHash();
    const sink = store.machine.restore();
    sink.write(bytes.subarray(0, 20));
    expect(() => sink.finish()).toThrow(/^E_SNAPSHOT_MALFORMED/);
    expect(store.machine.stateHash()).toBe(hash);
    fill(store, 50, 60);
    expect(store.machine.stateHash()).not.toBe(hash);
    const whole = store.machine.restore();
    whole.write(bytes);
    whole.finish();
    expect(store.machine.stateHash()).toBe(hash);
  });
});

test('a version 1 compaction loses the changes of its revision even after an upgrade; version 2 keeps them', () => {
  const store = new StoreDriver();
  const keptAfter = (key: string): string[] => {
    store.put({ key, value: '1', prevKv: false, ignoreValue: false });
    store.remove({ key, rangeEnd: '', prevKv: false });
    store.compact(store.machine.store.revision);
    store.version = 2;
    store.remove({ key: 'nothing', rangeEnd: '', prevKv: false });
    store.restart(3);
    return store.watchable().map((event) => `${event.type} ${String.fromCharCode(...event.key)}`);
  };
  expect(keptAfter('a')).toEqual([]);
  expect(keptAfter('b')).toEqual(['delete b']);
});

test('revisions above 32 bits survive a snapshot', () => {
  const store = new StoreDriver(undefined, 2);
  store.machine.store.finishRestore({ revision: 2 ** 40, compacted: -1 }, new Int32Array(0));
  store.compact(2 ** 40);
  const put = { key: 'a', value: '1', prevKv: true, ignoreValue: false };
  store.put(put);
  store.put(put);
  store.restart(5);
  expect(store.put(put)).toMatchObject({ previous: { create: 2 ** 40 + 1, mod: 2 ** 40 + 2, value: '1' } });
});

test.each([1, 2])(
  'no input makes a command or query of version %i throw, and a rejected one changes nothing',
  async (version) => {
    const store = new StoreDriver(undefined, version);
    fill(store, 0, 20);
    let hash = store.machine.stateHash();
    const methods = fc.constantFrom(...Object.values(Method), 0, 99);
    await fc.assert(
      fc.property(methods, fc.uint8Array({ maxLength: 40 }), (method, bytes) => {
        expect(store.machine.query(Uint8Array.from([method, ...bytes])).length).toBeGreaterThanOrEqual(replyHeadBytes);
        expect(store.machine.stateHash()).toBe(hash);
        const accepted = replyStatus(store.apply(method as Method, bytes)) === Status.ok;
        const after = store.machine.stateHash();
        expect(accepted || after === hash).toBe(true);
        hash = after;
      }),
      { numRuns: scaled(1500) },
    );
  },
);

test.each([
  ['its keys are out of order', [2, 1, 98, 3, 2, 0, 2, 1, 0, 2, 1, 97, 3, 3, 0, 3, 1, 0, 0, 2]],
  ['it contains an empty key', [2, 0, 3, 2, 0, 2, 1, 0, 0, 1]],
  ['it contains a key without a version', [2, 1, 97, 0, 0]],
  ['it contains a version without a key or with an invalid revision', [3, 2, 0, 2, 1, 0, 0, 1]],
  ['versions are missing', [2, 1, 97, 3, 2, 0, 2, 1, 0, 0, 2]],
  ['it contains an item of an unknown kind', [11, 0]],
  ['it contains a number that is too large', [0, 255, 255, 255, 255, 255, 255, 255, 255, 1]],
  ['it is truncated', [2, 255, 255, 255, 255, 255, 1, 97]],
  ['it has bytes after its end marker', [0, 0, 0]],
])('a snapshot is rejected if %s, wherever its chunks end', (why, items) => {
  const bytes = Uint8Array.of(0x51, 0x4b, 0x56, 1, 3, 0, ...items);
  for (let end = 0; end < bytes.length; end++) expect(() => restored([bytes.subarray(0, end), bytes.subarray(end)])).toThrow(why);
});

test('a snapshot has the same bytes in slices of any size, and is restored from chunks of any size', () => {
  const store = new StoreDriver(undefined, 2);
  const put = { prevKv: false, ignoreValue: false };
  store.grant(-(2n ** 62n) - 5n);
  store.put({ ...put, key: 'empty', value: '' });
  store.put({ ...put, key: 'k'.repeat(300), value: 'long'.repeat(700), lease: -(2n ** 62n) - 5n });
  for (let bytes = 25; bytes < 40; bytes++) store.put({ ...put, key: 'k'.repeat(bytes), value: 'v'.repeat(bytes) });
  fill(store, 0, 30);
  const whole = Buffer.concat(drain(store.machine, 1_000_000));
  // This is the checksum that released versions produce: the format must not change.
  expect(crc32(whole, 0)).toBe(3737824404);
  for (const bytes of [1, 2, 3, 7, 63, 64, 65, 301, 1000, 2999]) {
    const slices = drain(store.machine, bytes);
    expect(slices.slice(0, -1).every(({ length }) => length === bytes)).toBe(true);
    expect(whole.equals(Buffer.concat(slices))).toBe(true);
    expect(whole.equals(Buffer.concat(drain(restored(slices))))).toBe(true);
  }
});
