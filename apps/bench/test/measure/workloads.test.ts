import { PutRequest, RangeRequest } from '@quorate/codec-protobuf/etcd';
import { at, decodeText } from '@quorate/interface';
import { expect, test } from 'vitest';
import { weightedTurns, withFollowUps } from '../../src/measure/load/target.ts';
import type { OperationOutcome } from '../../src/measure/load/target.ts';
import { seededRandom } from '../../src/measure/statistics/random.ts';
import { storeWorkload } from '../../src/measure/workload/store-workload.ts';
import type { Operation } from '../../src/measure/workload/workload.ts';
import type { StoreClient } from '../../src/remote/clients/store-client.ts';
import { StoreLoad } from '../../src/remote/loads/store-load.ts';

const sizes = { keys: 100, keyBytes: 8, valueBytes: 4 };

function draw(name: string, length: number): readonly Operation[] {
  const [workload, random] = [storeWorkload(name, sizes), seededRandom(1)];
  return Array.from({ length }, () => workload.operation(random));
}

function keyOf({ body, isRead }: Operation): number {
  return Number(decodeText((isRead ? RangeRequest : PutRequest).decode(body.subarray(1))?.key ?? expect.unreachable()));
}

test.each([
  ['ycsb-a', 0.5, 0],
  ['ycsb-b', 0.95, 0],
  ['ycsb-c', 1, 0],
  ['ycsb-f', 1, 0.5],
])('%s starts %d of its operations with a read, and follows %d with a put of the same key', (name, reads, followed) => {
  const operations = draw(name, 5000);
  const pairs = operations.flatMap((first) => (first.next === undefined ? [] : [{ first, next: first.next }]));
  expect(Math.abs(operations.filter(({ isRead }) => isRead).length / 5000 - reads)).toBeLessThan(0.02);
  expect(Math.abs(pairs.length / 5000 - followed)).toBeLessThan(0.02);
  expect(pairs.filter(({ first, next }) => next.isRead || keyOf(first) !== keyOf(next))).toEqual([]);
});

test("the frequencies of YCSB's keys follow Zipf's law, and the popular keys are apart", () => {
  const counts = new Map<number, number>();
  for (const key of draw('ycsb-c', 40_000).map(keyOf)) counts.set(key, (counts.get(key) ?? 0) + 1);
  const ranked = [...counts].sort((a, b) => b[1] - a[1]);
  const total = ranked.reduce((sum, _, i) => sum + (i + 1) ** -0.99, 0);
  expect([counts.size, Math.max(...counts.keys())]).toEqual([100, 99]);
  for (const [i, [, count]] of ranked.entries()) expect(count / 40_000).toBeCloseTo((i + 1) ** -0.99 / total, 2);
  expect(Math.abs(at(ranked, 0)[0] - at(ranked, 1)[0])).toBeGreaterThan(1);
});

test.each<[OperationOutcome[], OperationOutcome]>([
  [['succeeded', 'succeeded'], 'succeeded'],
  [['succeeded', 'unknown'], 'unknown'],
  [['failed'], 'failed'],
])('a read-modify-write whose requests end as %j is one operation: %s', (outcomes, expected) => {
  const waiting: ((outcome: OperationOutcome) => void)[] = [];
  const ended: OperationOutcome[] = [];
  const target = withFollowUps({ send: (_, done) => void waiting.push(done) });
  target.send(draw('ycsb-f', 20).find(({ next }) => next !== undefined) as Operation, (outcome) => ended.push(outcome));
  for (const outcome of outcomes) {
    expect([waiting.length, ended]).toEqual([1, []]);
    waiting.pop()?.(outcome);
  }
  expect([waiting, ended]).toEqual([[], [expected]]);
});

test('a share of reads applies only to mixed', () => {
  const shares = ['mixed', 'put', 'ycsb-a'].map((name) => storeWorkload(name, { ...sizes, readShare: 0.9 }).settings.readShare);
  expect(shares).toEqual([0.9, 0, 0.5]);
});

test('sites take turns by their weights', () => {
  expect(Array.from({ length: 10 }, weightedTurns([4, 1])).join('')).toBe('0010000100');
  expect(Array.from({ length: 6 }, weightedTurns([1, 1, 1])).join('')).toBe('012012');
});

test('a load on a running store puts a key only after its read has returned', async () => {
  let calls = '';
  const send = async (method: string): Promise<void> => {
    calls += `(${method}`;
    await Promise.resolve();
    calls += ')';
  };
  const options = { sizes, prefix: '/', maxWriteBytes: 1, generators: 1, signal: new AbortController().signal };
  const load = new StoreLoad({ send } as unknown as StoreClient, { ...options, workload: 'ycsb-f', random: () => 0.9 });
  await load.operation();
  expect(calls).toBe('(Range)(Put)');
});
