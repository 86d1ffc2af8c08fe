import type { DurableState } from '@quorate/interface';
import { expect, test } from 'vitest';
import { EngineWatch } from '../../src/disk-health/engine-watch.ts';
import type { Member } from '../../src/member.ts';

test('a preload that hangs is not hidden by the preloads of other commands', () => {
  const member = { now: () => 0, diskHealth: { checkMs: 100, note() {} }, options: { host: { at: () => ({ cancel() {} }) } } };
  const watch = new EngineWatch(member as unknown as Member<unknown>, {} as DurableState, { isFull: false });
  const slab = new Uint8Array(8);
  watch.preloaded(slab.subarray(0, 4), false);
  for (const other of [slab.subarray(4), new Uint8Array(4)]) watch.preloaded(other, true);
  expect(watch.status().waitsFor).toBe('preload');
  watch.preloaded(slab.subarray(0, 4), true);
  expect(watch.status().waitsFor).toBeUndefined();
});
