import { DeleteRangeRequest, PutRequest, WatchCreateRequest, WatchResponse } from '@quorate/codec-protobuf/etcd';
import type { Stamp } from '@quorate/interface';
import { expect, test } from 'vitest';
import { kvStateMachine, Method, WatchHub, withMethod } from '../../../src/store/index.ts';
import { WatcherIndex } from '../../../src/store/watch/watcher-index.ts';
import type { Watcher } from '../../../src/store/watch/watcher.ts';

const nameOf = (number: number): string => String(number).padStart(6, '0');
const watcherOf = (start: string, end: string): Watcher => ({ keys: { start, end } }) as Watcher;

test('the index finds exactly the watchers of a key, as watchers are added and removed', () => {
  let seed = 1;
  const random = (bound: number): number => (seed = (seed * 48_271) % 0x7fff_ffff) % bound;
  const index = new WatcherIndex();
  const present: Watcher[] = [];
  for (let step = 0; step < 3000; step++) {
    const start = random(200);
    const watcher = watcherOf(nameOf(start), random(4) === 0 ? `${nameOf(start)}\0` : nameOf(start + 1 + random(30)));
    present.push(watcher);
    index.add(watcher);
    while (random(2) === 0) for (const gone of present.splice(random(present.length + 1), 1)) index.remove(gone);
    const key = nameOf(random(230));
    const found = index.groupsOf(key).flatMap(({ watchers }) => [...watchers]);
    const positions = found.map((one) => present.indexOf(one)).sort((a, b) => a - b);
    expect(positions).toEqual(present.map(({ keys }, i) => (keys.start <= key && key < keys.end ? i : -1)).filter((i) => i >= 0));
  }
});

const long = 'x'.repeat(16_384);

test.each<[string, (name: string) => [start: string, end: string, key: string]]>([
  ['ranges', (name) => [`${name}/`, `${name}/z`, `${name}/a`]],
  ['prefixes of all lengths', (name) => [`${'a'.repeat(+name)}/`, `${'a'.repeat(+name)}0`, `${'a'.repeat(+name)}/a`]],
  ['keys that V8 does not hash', (name) => [long + name, `${long}${name}\0`, long + name]],
])('a search among 1 024 watchers of %s is logarithmic', { tags: 'large' }, (_kind, keysOf) => {
  const index = new WatcherIndex();
  const all = Array.from({ length: 1024 }, (_, i) => keysOf(nameOf(i)));
  for (const [start, end] of all) index.add(watcherOf(start, end));
  expect(all.map(([, , key]) => index.groupsOf(key).length)).toEqual(all.map(() => 1));
  expect(index.visited / all.length).toBeGreaterThan(1);
  expect(index.visited / all.length).toBeLessThan(15);
});

test('overlapping ranges each get their part of a revision that is too large for per-group lists', () => {
  const machine = kvStateMachine({ keys: 1, bytes: 65_536 });
  const apply = (method: Method, message: Uint8Array): void =>
    machine.apply(withMethod(method, message), { version: 2 } as Stamp, { awaited: false, reply() {}, emit() {} });
  const keys = Array.from({ length: 120 }, (_, i) => nameOf(i));
  for (const key of keys) apply(Method.put, PutRequest.encode(PutRequest.create({ key: Buffer.from(key) })));
  const hub = new WatchHub(machine, { wake() {}, maxWatchers: 1000, fragmentBytes: 1000 });
  const seen = keys.map((): string[] => []);
  const stream = hub.open({
    isFull: false,
    send: (_revision, chunks) => {
      const { watchId, events } = WatchResponse.decode(Buffer.concat(chunks)) ?? expect.unreachable('it is a response');
      seen[watchId]?.push(...events.map(({ kv }) => Buffer.from(kv?.key ?? []).toString()));
    },
  });
  for (const key of keys)
    stream.create(WatchCreateRequest.create({ key: Buffer.from(key), rangeEnd: Buffer.from(nameOf(+key + 90)) }));
  apply(Method.deleteRange, DeleteRangeRequest.encode({ key: Buffer.of(0), rangeEnd: Buffer.of(0), prevKv: false }));
  while (hub.step());
  expect(seen).toEqual(keys.map((_, i) => keys.slice(i, i + 90)));
});
