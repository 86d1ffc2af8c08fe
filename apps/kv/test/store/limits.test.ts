import * as etcd from '@quorate/codec-protobuf/etcd';
import { describe, expect, test } from 'vitest';
import { memoryLimits } from '../../src/space/memory-limits.ts';
import { Method, replyStatus, Status } from '../../src/store/index.ts';
import { replyHeadBytes } from '../../src/store/encoding/reply.ts';
import { storeLimits } from '../../src/store/limits.ts';
import { bytes } from '../fixtures/kv-client.ts';
import { StoreDriver } from '../fixtures/store-driver.ts';

const all = { key: bytes('k'), rangeEnd: bytes('l') };
const op = etcd.RequestOp.create;
const putOp = (key: string, more = {}) => op({ requestPut: etcd.PutRequest.create({ key: bytes(key), ...more }) });
const readOp = op({ requestRange: etcd.RangeRequest.create(all) });
const txnOf = (...success: etcd.RequestOp[]) => etcd.TxnRequest.create({ success });
const plain = { value: 'v', prevKv: false, ignoreValue: false };

function storeWith(limits: Partial<typeof storeLimits>, version = 4) {
  const store = new StoreDriver({ keys: 2, bytes: 100 }, version);
  store.machine.limits = { ...storeLimits, ...limits };
  return store;
}

describe.each([
  ['a deletion', 3, Method.deleteRange, etcd.DeleteRangeRequest.encode({ ...all, prevKv: true })],
  ['a range beside a put', 3, Method.txn, etcd.TxnRequest.encode(txnOf(putOp('a'), readOp))],
  ['a put in a txn', 1, Method.txn, etcd.TxnRequest.encode(txnOf(putOp('a'), putOp('k1', { prevKv: true })))],
  [
    'a nested txn',
    6,
    Method.txn,
    etcd.TxnRequest.encode(txnOf(readOp, op({ requestTxn: txnOf(op({ requestDeleteRange: { ...all, prevKv: true } })) }))),
  ],
])('the reply to %s', (_name, values, method, request) => {
  function attempt(replyBytes: number, version = 4) {
    const store = storeWith({ replyBytes }, version);
    for (const key of ['k1', 'k2', 'k3']) store.put({ ...plain, key, value: 'v'.repeat(1000) });
    const before = store.machine.stateHash();
    return { status: replyStatus(store.apply(method, request)), isChanged: store.machine.stateHash() !== before };
  }

  test('may reach the limit, and above it nothing changes', () => {
    expect(attempt(values * 1020)).toEqual({ status: Status.ok, isChanged: true });
    expect(attempt(values * 1000)).toEqual({ status: Status.writeReadsTooMuch, isChanged: false });
  });

  test('does not stop an entry of version 3', () => {
    expect(attempt(1, 3).isChanged).toBe(true);
  });
});

test('a member that sends no reply refuses the same write', () => {
  const store = storeWith({ replyBytes: 10 });
  store.put({ ...plain, key: 'k1' });
  const command = Uint8Array.of(Method.txn, ...etcd.TxnRequest.encode(txnOf(putOp('a'), readOp)));
  const stamp = { clusterMs: 0, wallMs: 0, ordinal: 9, index: 9, version: 4 };
  store.machine.apply(command, stamp, { awaited: false, reply() {}, emit() {} });
  expect(store.machine.store.revision).toBe(2);
});

test('the limit of a reply spares reads, and writes that return no values', () => {
  const store = storeWith({ replyBytes: 10 });
  for (const key of ['k1', 'k2']) store.put({ ...plain, key });
  expect(replyStatus(store.ask(Uint8Array.of(Method.txnQuery, ...etcd.TxnRequest.encode(txnOf(readOp)))))).toBe(Status.ok);
  const writes = txnOf(putOp('a'), op({ requestDeleteRange: { ...all, prevKv: false } }));
  expect(replyStatus(store.apply(Method.txn, etcd.TxnRequest.encode(writes)))).toBe(Status.ok);
});

test.each([
  [4, `status ${Status.tooManyEntries}`],
  [3, undefined],
])('version %i answers one lease or one key of a lease too many with %s', (version, error) => {
  const store = storeWith({ leases: 2, keysOfLease: 2 }, version);
  const errors = (...answers: object[]) => answers.map((answer) => ('error' in answer ? answer.error : undefined));
  const put = (key: string, lease: bigint) => store.put({ ...plain, key, lease });
  expect(errors(store.grant(1n), store.grant(2n), store.grant(3n))).toEqual([undefined, undefined, error]);
  expect(errors(put('a', 1n), put('b', 1n), put('c', 1n))).toEqual([undefined, undefined, error]);
  expect(errors(store.txn({ compare: [], success: [{ put: { ...plain, key: 'd', lease: 1n } }], failure: [] }))).toEqual([error]);
  expect(errors(put('e', 2n), put('e', 1n))).toEqual([undefined, error]);
  const later = errors(put('a', 1n), put('a', 0n), put('c', 1n), store.revoke(2n), store.grant(4n));
  expect(later.filter(Boolean)).toEqual([]);
});

test.each([
  [Method.userAdd, (name: string) => etcd.AuthUserAddRequest.encode(etcd.AuthUserAddRequest.create({ name }))],
  [Method.roleAdd, (name: string) => etcd.AuthRoleAddRequest.encode({ name })],
])('method %i adds names up to the limit', (method, requestOf) => {
  const store = storeWith({ names: 2 });
  const statuses = ['a', 'b', 'c'].map((name) => replyStatus(store.apply(method, requestOf(name))));
  expect(statuses).toEqual([Status.ok, Status.ok, Status.tooManyEntries]);
});

test('a very large heap allows no more keys than an array holds', () => {
  const heapOf = (gib: number) => memoryLimits({ heapBytes: gib * 2 ** 30, totalBytes: 2 ** 40 }).storeHeapBytes / 2 ** 30;
  expect([Math.round(heapOf(20)), heapOf(200)]).toEqual([7, 8]);
});

test('lists of leases, of their keys and of users are made in steps, and show the moment of the call', () => {
  const store = storeWith({});
  const names = Array.from({ length: 30 }, (_, i) => 'k'.repeat(1 + ((i * 7) % 30)));
  for (const [i, key] of names.entries()) {
    store.grant(BigInt(i + 1));
    store.put({ ...plain, key, lease: 1n });
    store.apply(Method.userAdd, etcd.AuthUserAddRequest.encode(etcd.AuthUserAddRequest.create({ name: key })));
  }
  const inSteps = (run: () => Uint8Array, meanwhile = () => {}) => {
    let steps = 0;
    store.between = () => void (steps++ === 0 && meanwhile());
    const body = run().subarray(replyHeadBytes);
    expect(steps).toBeGreaterThan(10);
    return body;
  };
  const times = inSteps(() => store.apply(Method.leaseTimeToLive, etcd.LeaseTimeToLiveRequest.encode({ ID: 1n, keys: true })));
  expect(times).toEqual(
    etcd.LeaseTimeToLiveResponse.encode(
      etcd.LeaseTimeToLiveResponse.create({ ID: 1n, TTL: 60, grantedTTL: 60, keys: names.toSorted().map(bytes) }),
    ),
  );
  const users = inSteps(() => store.ask(Uint8Array.of(Method.usersQuery)));
  expect(etcd.AuthUserListResponse.decode(users)?.users).toEqual(names.toSorted());
  const leases = inSteps(
    () => store.ask(Uint8Array.of(Method.leasesQuery)),
    () => void store.revoke(30n),
  );
  expect(etcd.LeaseLeasesResponse.decode(leases)?.leases).toEqual(names.map((_, i) => ({ ID: BigInt(i + 1) })));
});
