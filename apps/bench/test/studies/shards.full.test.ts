import { at } from '@quorate/interface';
import { expect, it } from 'vitest';
import { smallShards } from '../fixtures/small-shards.ts';

it('measures transactions, splits and a lost router in virtual time', async () => {
  const { shards, report } = await smallShards('regions');
  const { latencies, growth, orphanedMs } = at(shards.regions, 0);
  expect(
    latencies.map(({ transact, write, readTogether, read }) => [transact / write, readTogether / read].map(Math.round)),
  ).toEqual([
    [1, 2],
    [1, 2],
    [1, 2],
  ]);
  expect(growth.splits).toBeGreaterThan(0);
  expect(growth.failed).toBe(0);
  expect(orphanedMs).toBeGreaterThan(1000);
  expect(report).toMatch(/readTogether.*commands for each.*Splits.*locks are gone/su);
}, 60_000);
