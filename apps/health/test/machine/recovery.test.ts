import { describe, expect, it } from 'vitest';
import { healthStateMachine } from '../../src/machine/health-state-machine.ts';
import { Driver } from './driver.ts';
import { snapshotOf } from './stored-log.ts';

/** Waits for all delays, takes the lock `a` and gives it back. Returns its LockIndex and ModifyIndex. */
function lockOnce(driver: Driver): number[] {
  driver.open('next');
  driver.stamp.clusterMs += 60_000;
  expect([driver.write('lock', 'a', { session: 'next' }), driver.write('unlock', 'a', { session: 'next' })]).toEqual([
    'ok',
    'ok',
  ]);
  return [driver.entry('a')?.lockIndex ?? 0, driver.entry('a')?.modifyIndex ?? 0];
}

describe('after a restore', () => {
  it('no number is issued twice, also from one backup, a backup of a restore, or a clock that is behind', () => {
    const old = new Driver();
    const empty = old.copy();
    const numbers = [lockOnce(old)];
    const [first, second] = [old.restoredAt(2000), empty.restoredAt(3e9)];
    numbers.push(lockOnce(old), lockOnce(first), lockOnce(first), lockOnce(second));
    const late = second.restoredAt(0);
    for (let i = 0; i < 5; i++) numbers.push(lockOnce(second));
    numbers.push(lockOnce(late), lockOnce(late.copy()), lockOnce(late.restoredAt(0).restoredAt(0)));
    for (const column of [0, 1]) {
      const issued = numbers.map((row) => row[column] ?? 0);
      expect(issued).toEqual([...new Set(issued)].toSorted((a, b) => a - b));
    }
  });

  it('records keep their numbers, and a plain write keeps the LockIndex', () => {
    const old = new Driver();
    lockOnce(old);
    const driver = old.restoredAt(2000);
    driver.write('set', 'b');
    expect([driver.entry('a'), driver.entry('b')]).toMatchObject([
      { lockIndex: 1, createIndex: 4, modifyIndex: 5 },
      { lockIndex: 0, createIndex: 2_000_000 },
    ]);
    driver.stamp.wallMs = 9000;
    driver.write('set', 'a', { flags: '1' });
    expect(driver.entry('a')).toMatchObject({ lockIndex: 1, modifyIndex: 2_000_001 });
  });

  it.each([
    ['that the backup does not show', undefined, 15_000],
    ['for the lifetime of its session', { ttlMs: 10_000, lockDelayMs: 1 }, 20_000],
    ['for its lock-delay', { ttlMs: 10_000, lockDelayMs: 30_000, behavior: 'delete' }, 30_000],
    ['for at most a minute', { ttlMs: 100_000 }, 60_000],
  ] as const)('a lock is delayed %s', (_what, settings, delayMs) => {
    const old = new Driver();
    old.open('idle', { node: 'n2' });
    old.open('old', settings);
    if (settings) old.write('lock', 'a', { session: 'old' });
    const restored = old.restoredAt(2000).copy();
    restored.stamp.clusterMs = 500;
    expect(restored.run({ op: 'renewSession', id: 'old' })).toBeUndefined();
    restored.open('new');
    const driver = restored.copy();
    driver.stamp.clusterMs += delayMs - 1;
    expect([driver.write('lock', 'a', { session: 'new' }), driver.sessions()]).toEqual(['held', ['new']]);
    driver.stamp.clusterMs += 1;
    expect(driver.write('lock', 'a', { session: 'new' })).toBe('ok');
  });

  it('exactly the indexes between the backup and the jump count as lost', () => {
    const old = new Driver();
    const driver = old.restoredAt(2000);
    const { timeline } = driver.machine.state;
    const indexes = [old.stamp.ordinal, old.stamp.ordinal + 1, 1_999_999, 2_000_000];
    expect(indexes.filter((index) => old.machine.state.timeline.isLost(index))).toEqual([]);
    expect(indexes.map((index) => timeline.isLost(index))).toEqual([false, true, true, true]);
    driver.write('set', 'a');
    expect(indexes.map((index) => timeline.isLost(index))).toEqual([false, true, true, false]);
    expect(indexes.map((index) => timeline.savedAtMs(index))).toEqual([1000, undefined, undefined, undefined]);
  });

  it('a log of version 1 gives the results that it gave then', () => {
    const old = new Driver();
    old.stamp.version = 1;
    const driver = old.restoredAt(0);
    driver.open('s');
    driver.write('lock', 'a', { session: 's' });
    expect(driver.entry('a')).toMatchObject({ lockIndex: 1, modifyIndex: driver.stamp.ordinal });
    expect([1, 2].map((version) => driver.machine.snapshot(version).version)).toEqual([1, 2]);
    expect(driver.machine.recoveryCommand?.({ cause: 'restore', wallMs: 0 }).version).toBe(2);
  });
});

describe('a snapshot', () => {
  it('shows the moment at which it began', () => {
    const driver = new Driver();
    lockOnce(driver);
    const [expected, reader] = [snapshotOf(driver.machine).toString(), driver.machine.snapshot()];
    driver.run({ op: 'renewSession', id: 'next' });
    driver.write('lock', 'a', { session: 'next' });
    driver.run({ op: 'removeNode', name: 'n1', memberId: 1 });
    expect(snapshotOf({ ...driver.machine, snapshot: () => reader }).toString()).toBe(expected);
  });

  it('is refused if it lacks lines or has a partial one, and is read from a buffer that is reused', () => {
    const driver = new Driver();
    driver.write('set', '\u{1F600}');
    const whole = snapshotOf(driver.machine).toString();
    const load = (text: string): string => {
      const machine = healthStateMachine();
      const [sink, buffer] = [machine.restore(2), new Uint8Array(1)];
      for (const byte of Buffer.from(text)) sink.write(buffer.fill(byte));
      sink.finish();
      return snapshotOf(machine).toString();
    };
    expect(load(whole)).toBe(whole);
    for (const { index } of whole.trimEnd().matchAll(/\n/gu)) expect(() => load(whole.slice(0, index + 1))).toThrow('complete');
    // Only the count shows that the last table lacks a record.
    expect(() => load(whole.replace(/,0\]\n$/u, ',1]\n'))).toThrow('complete');
    expect(() => load(`${whole}[`)).toThrow('complete');
    expect(() => load(whole + whole)).toThrow('one heading');
  });
});
