import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { burst, startGroups } from './rig.ts';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

async function usedBytes(): Promise<number> {
  // Buffers are freed some time after the collection that found them dead.
  for (let i = 0; i < 3; i++) {
    collect();
    await setImmediate();
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

test('an idle replica holds at most 200 KiB and has no turns, even after a burst of commands', async () => {
  const groups = 30;
  const before = await usedBytes();
  // The journal is in memory here, so it must be compacted.
  const { cluster, at, replicas } = await startGroups({ groups, limits: { journalBytes: 1024 } });
  const command = new Uint8Array(1024);
  for (const node of ['n1', 'n2'])
    await cluster.run(Promise.all(at(node).map((group) => burst(400, () => group.execute(command)))));
  const all = ['n1', 'n2', 'n3'].flatMap((node) => replicas(node));
  await cluster.until(() => all.every(({ replica }) => replica?.status().core?.quiescent === true));
  const turns = (): unknown => all.map(({ replica }) => replica?.status().counters.turns);
  const atRest = turns();
  await cluster.advance(6000);
  expect(turns()).toEqual(atRest);
  expect(((await usedBytes()) - before) / all.length / 1024).toBeLessThan(200);
});
