import { at as elementAt } from '@quorate/interface';
import { expect, test } from 'vitest';
import { protocols } from '../support/cluster.ts';
import { startGroups } from './rig.ts';

const mib = 2 ** 20;
const largest = new Uint8Array(16 * mib);
const small = new Uint8Array(1);

test.each(protocols)('under %s, nodes with the lowest limits replicate the largest command of another', async (_name, core) => {
  const { cluster, at } = await startGroups({
    groups: 2,
    core,
    limits: { peerQueueBytes: 8 * mib },
    placement: { leaderRegion: 'r1', regions: ['r1', 'r2', 'r3'] },
  });
  await cluster.join('n4', { region: 'r4', limits: { commandBytes: largest.length } });
  const [group, other] = [elementAt(at('n4'), 0), elementAt(at('n4'), 1)];
  const tooLarge = { code: 'E_TOO_LARGE', outcome: 'not-applied' };
  await expect(group.execute(new Uint8Array(largest.length + 1))).rejects.toMatchObject(tooLarge);
  await expect(elementAt(at('n1'), 0).execute(new Uint8Array(2 * mib + 1))).rejects.toMatchObject(tooLarge);

  await cluster.run(other.execute(small));
  cluster.crash('n3');
  await cluster.run(Promise.all([other.execute(small), group.execute(largest), other.execute(small), group.execute(small)]));
  await cluster.advance(3000);
  await cluster.restart('n3');
  // Without n2, a command commits only once n3 has caught up.
  await cluster.close('n2');
  await cluster.run(group.execute(small, { timeoutMs: 20_000 }));
  const counts = [await cluster.run(group.read(largest)), await cluster.run(elementAt(at('n3'), 0).read(small))];
  expect(counts.map((count) => count[0])).toEqual([4, 4]);

  // A follower passes it on to the leader.
  await cluster.restart('n2', { limits: { commandBytes: largest.length } });
  await cluster.run(elementAt(at('n2'), 0).execute(largest, { timeoutMs: 20_000 }));
  const events = [...cluster.running.values()].flatMap((node) => node.events);
  expect(events.filter((event) => event.type === 'log' && /E_OVERFLOW|E_DECODE/u.test(event.text))).toEqual([]);
});
