import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Tenure } from '@quorate/interface';
import { afterAll, expect, test } from 'vitest';
import { checkPermissions } from '../../../src/store/auth/user-permissions.ts';
import { LeaseExpiry } from '../../../src/store/leases/lease-expiry.ts';
import { MvccStore } from '../../../src/store/mvcc/mvcc-store.ts';
import { snapshotSource } from '../../../src/store/snapshot/snapshot-source.ts';
import { snapshotTarget } from '../../../src/store/snapshot/snapshot-target.ts';

const count = 25_000;
const value = new Uint8Array(1);

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

function used(): { heapBytes: number; allBytes: number } {
  // The second collection waits until the first has freed its buffers.
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return { heapBytes: heapUsed, allBytes: heapUsed + arrayBuffers };
}

function put(store: MvccStore, key: number, lease = 0n): void {
  store.begin();
  store.put(Buffer.from(String(key)), value, lease);
  store.commit();
}

const fillings: Record<string, (store: MvccStore, i: number) => void> = {
  'tiny keys': (store, i) => put(store, i),
  'keys with four versions': (store, i) => [i, i, i, i].forEach((key) => put(store, key)),
  'compacted keys': (store, i) => {
    for (const key of [i, i]) put(store, key);
    store.compact(store.revision);
  },
  'users with a role each': ({ auth }, i) => {
    const [name, key] = [`user-${i}`, Uint8Array.of(i, i >> 8)];
    auth.users.set(name, { name, passwordHash: '', noPassword: true, roles: [name], since: i });
    auth.roles.set(name, { name, permissions: [{ permType: 0, key, rangeEnd: key.slice() }] });
    auth.enabled = true;
    checkPermissions(auth, { name, authRevision: i }, () => true);
  },
  'keys with a lease each, at a leader': (store, i) => {
    store.leases.set({ id: BigInt(i + 1), ttlSeconds: 60, renewal: i, renewedMs: i + 0.5 });
    put(store, i, BigInt(i + 1));
  },
};

// The stores are retained, so that none is freed while another is being measured.
const measured: object[] = [];
afterAll(() => void measured.splice(0));

test.each(Object.entries(fillings))(
  'the reported size of a store of %s is within a quarter of its real memory',
  { tags: 'large' },
  (_name, add) => {
    const store = new MvccStore();
    const tenure = { now: () => 0.5, at: () => ({ cancel: () => undefined }) };
    measured.push(store, new LeaseExpiry(tenure as unknown as Tenure, store.leases));
    const before = used().allBytes;
    for (let i = 0; i < count; i++) add(store, i);
    const ratio = (used().allBytes - before) / store.footprintBytes;
    expect(ratio).toBeGreaterThan(0.75);
    expect(ratio).toBeLessThan(1.25);
  },
);

// The heap limit does not bound history, so a store that needed heap for it could accept writes that it cannot restore.
test('a history of txns uses no heap, neither in a store nor during its restore', { tags: 'large' }, () => {
  const store = new MvccStore();
  const target = snapshotTarget(store.pace, (restored) => measured.push(store, restored));
  const before = used().heapBytes;
  for (let i = 0; i < 4 * count; i++) {
    store.begin();
    for (const key of [i % 50, 50 + (i % 50)]) store.put(Uint8Array.of(key), value);
    store.commit();
  }
  const source = snapshotSource(store);
  for (let chunk = source.next(65_536); chunk !== undefined; chunk = source.next(65_536)) target.write(chunk);
  expect((used().heapBytes - before) / (4 * count)).toBeLessThan(16);
  target.finish();
  expect(measured.at(-1)).toMatchObject({ revision: store.revision, changes: { length: 8 * count } });
});
