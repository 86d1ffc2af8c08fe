import { test } from 'vitest';
import { ledgerCluster } from './ledger-cluster.ts';

test('an imported database reaches a member that joins, and kill -9 of the leader during writes loses and repeats no row', async () => {
  const { start, kill, leader, during, expectAllRows } = await ledgerCluster('raft', 2);
  await during(async () => {
    const killed = await leader();
    await kill(killed);
    await start(killed);
  });
  for (const i of [0, 1]) await expectAllRows(i);
}, 240_000);
