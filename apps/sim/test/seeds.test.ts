import { protocolNames } from '../src/protocols.ts';
import { seedRunner, testFixedSeeds } from './fixtures/seeds.ts';

// One seed for each protocol; seeds.full.test.ts has more of them, and those of the other services.
const run = seedRunner();
for (const protocol of protocolNames) testFixedSeeds(run, { protocol, workload: 'kv', from: 0, to: 1 });
testFixedSeeds(run, { protocol: 'raft', workload: 'health', from: 0, to: 1 });
