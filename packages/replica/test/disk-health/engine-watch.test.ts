import type { DurableState } from '@quorate/interface';
import { poolProbeKey } from '@quorate/runtime/internal';
import { expect, test } from 'vitest';
import { EngineWatch } from '../../src/disk-health/engine-watch.ts';
import type { ReplicaContext } from '../../src/replica-context.ts';

test('a preload that hangs is not hidden by the preloads of other commands', () => {
  const member = { now: () => 0, diskHealth: { checkMs: 100, note() {} }, options: { host: { at: () => ({ cancel() {} }) } } };
  const watch = new EngineWatch(member as unknown as ReplicaContext<unknown>, {} as DurableState, { isFull: false });
  const slab = new Uint8Array(8);
  watch.preloaded(slab.subarray(0, 4), false);
  for (const other of [slab.subarray(4), new Uint8Array(4)]) watch.preloaded(other, true);
  expect(watch.status().waitsFor).toBe('preload');
  watch.preloaded(slab.subarray(0, 4), true);
  expect(watch.status().waitsFor).toBeUndefined();
});

test.each([
  ['preload', true, 1],
  ['preload', false, 0],
  ['call', true, 0],
])('after sixty checks of a %s, a member (leading: %s) tries %i handovers', (kind, leading, expected) => {
  let [check, handovers] = [() => {}, 0];
  const host = { at: (_ms: number, run: () => void) => ((check = run), { cancel() {} }) };
  const diskHealth = { checkMs: 100, note() {}, engineWaited() {}, handOverUnsettled: () => handovers++ };
  const member = {
    leading,
    alive: true,
    now: () => 0,
    log() {},
    post: (task: () => void) => task(),
    diskHealth,
    options: { host, stateMachine: {} },
  };
  const watch = new EngineWatch(member as never, {} as DurableState, { isFull: false });
  const command = new Uint8Array(4);
  if (kind === 'call') watch.calling('checkpoint');
  for (let i = 0; i < 61; i++) {
    if (kind === 'preload') watch.preloaded(command, false);
    check();
  }
  expect(handovers).toBe(expected);
});

test.each([
  ['an idle pool', true, 5],
  ['a busy pool', false, 65],
])('beside %s (idle: %s), an engine without progress is blamed at check %i', (_, isIdle, expected) => {
  let [check, checks, queued] = [() => {}, 0, 0];
  const warnings: string[] = [];
  const host = {
    at: (_ms: number, run: () => void) => ((check = run), { cancel() {} }),
    [poolProbeKey]: (done: () => void) => isIdle && done(),
  };
  const diskHealth = { checkMs: 100, note() {}, engineWaited() {}, noteQueued: () => queued++ };
  const log = (_level: string, text: string) => warnings.push(text);
  const member = { alive: true, now: () => 0, log, diskHealth, options: { host, stateMachine: {} } };
  new EngineWatch(member as never, {} as DurableState, { isFull: false }).calling('checkpoint');
  for (; warnings.length === 0 && checks < 100; checks++) check();
  expect([checks, queued]).toEqual([expected, expected - 5]);
});
