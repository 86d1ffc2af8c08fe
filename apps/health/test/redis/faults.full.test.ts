import { hasRedis } from '@quorate/processes';
import { describe } from 'vitest';
import { faults, testFaults } from './faults.ts';

const isInstalled = hasRedis() || process.env['CI'] === 'true';

describe.skipIf(!isInstalled /* needs redis-server */).each(['raft', 'multi-paxos', 'zab'])(
  'failover of Redis on %s',
  (protocol) => {
    testFaults(
      protocol,
      faults.filter((fault) => fault.protocol === protocol),
    );
  },
);
