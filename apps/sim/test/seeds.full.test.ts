import { expect, test } from 'vitest';
import { protocolNames } from '../src/protocols.ts';
import { allOfThemMs, seedRunner, testSeedsOfCommit } from './fixtures/seeds.ts';

const run = seedRunner();

// The first seeds of the key-value store and of the health-check service are in seeds.test.ts.
for (const protocol of protocolNames) {
  testSeedsOfCommit(run, { protocol, workload: 'kv', from: 1, to: 4 });
  testSeedsOfCommit(run, { protocol, workload: 'lock', from: 0, to: 2 });
  testSeedsOfCommit(run, { protocol, workload: 'health', from: 1, to: 3 });
  testSeedsOfCommit(run, { protocol, workload: 'groups', from: 0, to: 2 });
  testSeedsOfCommit(run, { protocol, workload: 'shards', from: 0, to: 1, seconds: 3 });
}

// A failed replica runs again beside its replacement, which then leads.
test('the move in seed 261 of ZAB with shards ends', { timeout: allOfThemMs }, async () => {
  expect((await run({ protocol: 'zab', workload: 'shards', seed: 261, seconds: 3 })).failures).toEqual([]);
});
