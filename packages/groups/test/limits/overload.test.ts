import { expect, test } from 'vitest';
import { IdleTime } from '../../src/quiesce/idle-time.ts';
import { startGroups } from './rig.ts';

test('groups quiesce sooner while many wake or timers are late, and as usual again afterwards', () => {
  const idle = new IdleTime(2000);
  const repeat = (count: number, run: () => void): void => Array.from({ length: count }).forEach(run);
  repeat(50, () => idle.noteWake(0));
  repeat(50, () => idle.noteTimer(0, 10));
  expect(idle.at(0)).toBe(2000);
  repeat(150, () => idle.noteWake(0));
  expect(idle.at(0)).toBe(500);
  repeat(1000, () => idle.noteTimer(0, 100));
  expect([idle.at(0), idle.at(8000)]).toEqual([125, 2000]);
});

test('many calls that find no replica are retried seldom', async () => {
  const { cluster, at } = await startGroups({ groups: 1, placement: { replicas: 1, regions: ['r1'] } });
  const { replicas } = cluster.get('n1').context;
  const attempts = { count: 0 };
  replicas.of = () => void (attempts.count += 1);
  const calls = Array.from({ length: 300 }, () => at('n1')[0]?.execute(new Uint8Array(1), { timeoutMs: 2000 }));
  const results = await cluster.run(Promise.allSettled(calls as Promise<unknown>[]));
  expect(results).toMatchObject(calls.map(() => ({ reason: { code: 'E_UNAVAILABLE' } })));
  expect(attempts.count / calls.length).toBeLessThan(8);
});
