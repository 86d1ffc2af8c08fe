import { protocolNames } from '../src/protocols.ts';
import { seedRunner, testFixedSeeds } from './fixtures/seeds.ts';

const run = seedRunner();

// The first seeds of the key-value store and of the health-check service are in seeds.test.ts.
for (const protocol of protocolNames) {
  testFixedSeeds(run, { protocol, workload: 'kv', from: 1, to: 4 });
  testFixedSeeds(run, { protocol, workload: 'lock', from: 0, to: 2 });
  testFixedSeeds(run, { protocol, workload: 'health', from: 1, to: 3 });
  testFixedSeeds(run, { protocol, workload: 'groups', from: 0, to: 2 });
  testFixedSeeds(run, { protocol, workload: 'shards', from: 0, to: 1, seconds: 3 });
  testFixedSeeds(run, { protocol, workload: 'mutations', from: 0, to: 3, seconds: 6 });
}

testFixedSeeds(run, { protocol: 'multi-paxos', workload: 'kv-light', from: 0, to: 1 });
testFixedSeeds(run, { protocol: 'zab', workload: 'groups-heavy', from: 0, to: 1, seconds: 15 });
testFixedSeeds(run, { protocol: 'raft', workload: 'shards-heavy', from: 0, to: 1, seconds: 15 });
