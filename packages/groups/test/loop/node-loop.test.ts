import type { Host } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { NodeLoop } from '../../src/loop/node-loop.ts';
import { PacedTask } from '../../src/loop/paced-task.ts';

/** A loop on a host whose clock, turns and timers the test drives. `log` records what ran. */
function rig() {
  const log: string[] = [];
  const timers = new Set<{ atMs: number; run: () => void }>();
  const state = { nowMs: 1003, ends: [] as (() => void)[], onSync: (): void => undefined };
  const outer: Host = {
    monotonicMs: () => state.nowMs,
    wallMs: () => 0,
    random: () => 0,
    crc32: () => 0,
    endOfTurn: (run) => void state.ends.push(run),
    at: (atMs, run) => {
      const timer = { atMs, run };
      timers.add(timer);
      return { cancel: () => void timers.delete(timer) };
    },
  };
  const loop = new NodeLoop(outer, {
    network: () => void log.push('send'),
    journal: () => {
      log.push('sync');
      state.onSync();
    },
  });
  const ask = (name: string, work: () => void = () => undefined): void =>
    loop.host.endOfTurn(() => {
      log.push(name);
      work();
    });
  /** Runs one iteration of the event loop, and returns what ran in it. */
  const iterate = (): string => {
    for (const run of state.ends.splice(0)) run();
    return log.splice(0).join(' ');
  };
  return { loop, state, timers, log, ask, iterate };
}

describe('a turn of the node', () => {
  test('runs the replicas that asked, then sends, then syncs once', () => {
    const { loop, state, ask, iterate } = rig();
    ask('a', () => loop.request());
    ask('b', () => loop.request());
    expect(iterate()).toBe('a b send sync');
    expect(state.ends).toEqual([]);
    loop.request();
    expect(iterate()).toBe('send sync');
  });

  test('runs a replica again after an inline sync, but lets input in before one that merely has more work', () => {
    const { state, ask, iterate } = rig();
    ask('a', () => ask('more'));
    state.onSync = () => {
      state.onSync = () => undefined;
      ask('synced');
    };
    expect(iterate()).toBe('a send sync synced send sync');
    expect(iterate()).toBe('more send sync');
  });

  test('lets input in after 10 ms, and continues with the next replica', () => {
    const { state, ask, iterate } = rig();
    const slow = (): void => void (state.nowMs += 6);
    ask('a', () => {
      slow();
      ask('a');
    });
    for (const name of ['b', 'c']) ask(name, slow);
    expect(iterate()).toBe('a b send sync');
    expect(iterate()).toBe('c a send sync');
  });

  test('gives waiting replicas as much time as a flood of input took', () => {
    const { state, ask, iterate } = rig();
    for (const name of 'abcdefgh') ask(name, () => void (state.nowMs += 6));
    expect(iterate()).toBe('a b send sync');
    state.nowMs += 20;
    expect(iterate()).toBe('c d e f send sync');
  });

  test('ends although the clock stands still and every sync causes another', () => {
    const { state, ask, iterate } = rig();
    state.onSync = () => ask('a');
    ask('a');
    expect(iterate()).toBe('a send sync a send sync a send sync a send sync');
    expect(state.ends).toHaveLength(1);
  });

  test('passes an error on, and runs the remaining replicas in the next one', () => {
    const { ask, iterate } = rig();
    ask('a', () => JSON.parse('{') as void);
    ask('b');
    expect(iterate).toThrow(SyntaxError);
    expect(iterate()).toBe('a b send sync');
  });
});

describe('the timers of a node', () => {
  test('are exact if they are near, and otherwise share a few timers of the host, none of which is early', () => {
    const { loop, state, timers } = rig();
    const lateness: number[] = [];
    loop.host.at(1053, () => undefined);
    for (let atMs = 1101; atMs <= 1130; atMs += 1 / 64) loop.host.at(atMs, () => lateness.push(state.nowMs - atMs));
    expect([...timers].map(({ atMs }) => atMs)).toEqual([1053, 1110, 1120, 1130]);
    for (const { atMs, run } of timers) {
      state.nowMs = atMs;
      run();
    }
    expect(lateness).toHaveLength(29 * 64 + 1);
    expect(lateness.every((ms) => ms >= 0 && ms < 10)).toBe(true);
  });

  test('can be cancelled, also by a timer of the same step, and then keep no timer of the host', () => {
    const { loop, timers, log } = rig();
    loop.host.at(3000, () => log.push('alone')).cancel();
    expect(timers.size).toBe(0);
    loop.host.at(2001, () => second.cancel());
    const second = loop.host.at(2002, () => log.push('second'));
    loop.host.at(2003, () => log.push('third'));
    for (const { run } of timers) run();
    expect(log).toEqual(['third']);
  });

  test('still fire after one of the same step has thrown', () => {
    const { loop, timers, log, iterate } = rig();
    loop.host.at(2001, () => JSON.parse('{') as void);
    loop.host.at(2002, () => log.push('second'));
    expect([...timers][0]?.run).toThrow(SyntaxError);
    expect(iterate()).toBe('second');
  });
});

test('a paced task learns whether it had to wait long for its turn', () => {
  const { loop, state, ask, iterate } = rig();
  const steps: boolean[] = [];
  const task = new PacedTask(loop.host, (isOverloaded) => void steps.push(isOverloaded));
  for (const busyMs of [5, 100]) {
    ask('other', () => void (state.nowMs += busyMs));
    task.request();
    task.request();
    while (state.ends.length > 0) iterate();
  }
  expect(steps).toEqual([false, true]);
});
