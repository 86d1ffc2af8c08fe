import * as etcd from '@quorate/codec-protobuf/etcd';
import { expect, test, vi } from 'vitest';
import { FairShare } from '../../src/api/fair-share.ts';
import { AuthTable } from '../../src/store/auth/auth-table.ts';
import { UserPermissions } from '../../src/store/auth/user-permissions.ts';
import { LeaseTable } from '../../src/store/leases/lease-table.ts';
import { MvccStore } from '../../src/store/mvcc/mvcc-store.ts';
import { finish } from '../../src/store/step-size.ts';
import { range } from '../../src/store/operations/range.ts';
import { NameTable } from '../../src/store/auth/name-table.ts';
import { hasConflict } from '../../src/store/operations/has-conflict.ts';

const work = { reads: 0 };

/** Returns a key that counts how often it is compared, by counting reads of its length. */
function keyOf(number: number): Uint8Array {
  const key = Buffer.from(String(number).padStart(6, '0'));
  return Object.defineProperty(key, 'length', { get: () => (work.reads++, 6) });
}

const put = (key: number) => etcd.RequestOp.create({ requestPut: etcd.PutRequest.create({ key: keyOf(key) }) });
const remove = (key: number, end?: number) =>
  etcd.RequestOp.create({
    requestDeleteRange: { key: keyOf(key), rangeEnd: end === undefined ? etcd.emptyBytes : keyOf(end), prevKv: false },
  });
const txn = (success: etcd.RequestOp[], failure: etcd.RequestOp[] = []) => etcd.TxnRequest.create({ success, failure });

/** Returns the factor by which key comparisons grow when the input is eight times as large. */
function growthOf(run: (size: number) => void): number {
  const [small = 0, large = 0] = [500, 4000].map((size) => {
    work.reads = 0;
    run(size);
    return work.reads;
  });
  return large / small;
}

test('the check of a wide txn does not compare each put with each deletion', () => {
  const wide = (size: number) => txn(Array.from({ length: size }, (_, i) => (i % 2 === 0 ? put(i) : remove(i))));
  expect(growthOf((size) => expect(hasConflict(wide(size), 2)).toBe(false))).toBeLessThan(12);
});

/** The conflict rule of the released versions, checked pair by pair. Returns undefined on a conflict. */
function touched(list: readonly etcd.RequestOp[], version: number): { puts: string[]; deletes: string[][] } | undefined {
  const puts: string[] = [];
  const deletes = list
    .flatMap(({ requestDeleteRange: one }) => (one === undefined ? [] : [[String(one.key), String(one.rangeEnd)]]))
    .filter(([key = '', end = '']) => version === 1 || end === '' || end > key);
  const add = (key: string): boolean =>
    !puts.includes(key) &&
    puts.push(key) > 0 &&
    !deletes.some(([from = '', end = '']) => from === key || (from < key && key < end));
  for (const { success, failure } of list.flatMap(({ requestTxn }) => requestTxn ?? [])) {
    const [one, other] = [touched(success, version), touched(failure, version)];
    if (one === undefined || other === undefined || ![...new Set([...one.puts, ...other.puts])].every(add)) return undefined;
    deletes.push(...one.deletes, ...other.deletes);
  }
  return list.every(({ requestPut }) => requestPut === undefined || add(String(requestPut.key))) ? { puts, deletes } : undefined;
}

test('the txn check finds the same conflicts as released members', { tags: 'large' }, () => {
  let seed = 7;
  const random = (bound: number): number => (seed = (seed * 48_271) % 0x7fff_ffff) % bound;
  const listOf = (depth: number): etcd.RequestOp[] =>
    Array.from({ length: random(4) }, () => {
      const [kind, key] = [random(depth > 0 ? 7 : 4), 2 + random(14)];
      if (kind < 4) return kind < 3 ? put(key) : remove(key, random(2) === 0 ? undefined : key - 1 + random(5));
      return etcd.RequestOp.create({ requestTxn: txn(listOf(depth - 1), listOf(depth - 1)) });
    });
  const cases = Array.from({ length: 4000 }, (_, i) => ({ request: txn(listOf(3), listOf(2)), version: 1 + (i % 2) }));
  const expected = cases.map(({ request, version }) => !touched(request.success, version) || !touched(request.failure, version));
  expect(cases.map(({ request, version }) => hasConflict(request, version))).toEqual(expected);
  expect(new Set(expected).size).toBe(2);
});

test('a sorted range with a limit costs one pass', () => {
  const comparisons = (size: number): number => {
    const store = new MvccStore({ keys: 16, bytes: 65_536 });
    for (let i = 0; i < size; i++) store.put(keyOf(i), keyOf((i * 7919) % size));
    store.commit();
    const request = etcd.RangeRequest.create({
      key: keyOf(0),
      rangeEnd: keyOf(size),
      sortTarget: etcd.SortTarget.VALUE,
      limit: 1,
    });
    const reads = vi.spyOn(store.histories, 'version');
    const result = finish(range(store, request, store.revision));
    expect(result).toMatchObject({ more: true, count: size, versions: { ids: [store.current(keyOf(0))?.id] } });
    return reads.mock.calls.length;
  };
  expect(comparisons(2048) / comparisons(32)).toBeLessThan(64 * 1.3);
});

test('the users of a role share its intervals, and permissions of several roles cover a range together', () => {
  const auth = new AuthTable();
  let reads = 0;
  for (const [first, name] of ['even', 'odd'].entries()) {
    const permissions = Array.from({ length: 500 }, (_, i) => ({
      permType: etcd.PermissionType.READ,
      rangeEnd: keyOf(2 * i + first + 1),
      get key() {
        reads++;
        return keyOf(2 * i + first);
      },
    }));
    auth.roles.set(name, { name, permissions });
  }
  const permissionsOf = (...roles: string[]) => new UserPermissions(auth, etcd.StoredUser.create({ roles }));
  expect([
    permissionsOf('odd', 'even').reads(keyOf(0), keyOf(1000)),
    permissionsOf('odd', 'even').reads(keyOf(0), keyOf(1001)),
  ]).toEqual([true, false]);
  reads = 0;
  expect([permissionsOf('odd').reads(keyOf(999)), permissionsOf('odd').reads(keyOf(998)), reads]).toEqual([true, false, 0]);
});

test('the check of a stored key agrees with that of a requested key', () => {
  const auth = new AuthTable();
  const grant = (key: string, end: string, permType: number) => ({ key: Buffer.from(key), rangeEnd: Buffer.from(end), permType });
  const { READ, WRITE, READWRITE } = etcd.PermissionType;
  auth.roles.set('one', {
    name: 'one',
    permissions: [grant('a', '', READ), grant('b', 'bb', READWRITE), grant('d', '\0', WRITE)],
  });
  auth.roles.set('two', { name: 'two', permissions: [grant('ba', 'c', READ)] });
  const permissions = new UserPermissions(auth, etcd.StoredUser.create({ roles: ['one', 'two'] }));
  for (const text of ['\0', 'a', 'a\0', 'aa', 'b', 'ba', 'bb', 'bbb', 'c', 'd', 'ÿ']) {
    const key = Buffer.from(text);
    const stored = { keySource: Buffer.from(`x${text}b`), keyStart: 1, keyBytes: key.length };
    const found = [permissions.has('readable', stored), permissions.has('writable', stored)];
    expect(found, text).toEqual([permissions.reads(key), permissions.writes(key)]);
  }
});

test('the keys of a lease are checked once each, and an unwritable one blocks as long as it is attached', () => {
  const [leases, passed] = [new LeaseTable(), new WeakMap<object, number>()];
  const isOwn = vi.fn<(key: number) => boolean>((key) => key !== 9999);
  for (let key = 1; key <= 2000; key++) {
    leases.move(key, 0n, 1n);
    expect(leases.everyKey(1n, isOwn, passed)).toBe(true);
  }
  expect(isOwn.mock.calls.length).toBeLessThan(5000);
  leases.move(9999, 0n, 1n);
  expect(leases.everyKey(1n, isOwn, passed)).toBe(false);
  leases.move(9999, 1n, 0n);
  expect(leases.everyKey(1n, isOwn, passed)).toBe(true);
});

test('a table distinguishes names that V8 hashes alike, and tracks its memory', () => {
  const table = new NameTable<number>((row) => row);
  const names = [1, 2, 3].map((i) => String(i).padStart(20_000));
  for (const [i, name] of names.entries()) table.set(name, 1).set(name, 10 ** i);
  table.delete(names[1] ?? '');
  expect([names.map((name) => table.get(name)), table.bytes, [...table.keys()]]).toEqual([
    [1, undefined, 100],
    101,
    [names[0], names[2]],
  ]);
});

test('a light client is under its fair share beside one that fills the queue, but not among equals', () => {
  const [share, first, second] = [new FairShare(), {}, {}];
  share.count(first, 1000);
  expect([share.isUnderFairShare(second, 100), share.isUnderFairShare(first, 100), share.isUnderFairShare(second, 1000)]).toEqual(
    [true, false, false],
  );
});
