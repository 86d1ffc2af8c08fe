import { describe } from 'vitest';
import { software } from '../../../../tooling/interop/software.mjs';
import { faults, testFaults } from './faults.ts';

describe.each(['raft', 'multi-paxos', 'zab'])('on %s', (protocol) => {
  describe('failover of Redis', () => {
    testFaults(protocol, faults);
  });
  describe('failover of Valkey', () => {
    testFaults(protocol, faults, software.valkey);
  });
});
