import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { expect, test } from 'vitest';
import { checkHistory } from './histories.ts';

const cores = { raft, 'multi-paxos': multiPaxos, zab };

test.each([
  ['members', 'raft', [2, 4, 20, 57, 96]],
  ['members', 'multi-paxos', [16, 17]],
  ['members', 'zab', [36, 69]],
  ['joiners', 'raft', [1, 5]],
  ['joiners', 'zab', [6]],
  ['groups', 'raft', [9]],
  ['groups', 'multi-paxos', [8]],
] as const)('%s on %s reach the state of the model on every path', { timeout: 60_000 }, async (kind, core, seeds) => {
  for (const seed of seeds) expect(await checkHistory(kind, cores[core], seed), `seed ${seed}`).toContain('add');
});
