import { test } from 'vitest';
import { expectBackupsToAddUp } from '../support/backup-run.ts';

test.each([
  ['raft', 'zab', 5],
  ['multi-paxos', 'raft', 1],
  ['zab', 'multi-paxos', 1],
])('20 backups on %s add up, and one is restored to %s with %i nodes', { timeout: 300_000 }, (from, protocol, size) =>
  expectBackupsToAddUp(20, from, { protocol, size }),
);
