import { describe, expect, test } from 'vitest';
import { ExpiryTracker, type ExpiryTrackerOptions } from '../../src/index.ts';

/** A tracker on a manual clock. `run` fires the timers on time, and returns each expiry as `ID@TIME`. */
function setup(options: Partial<ExpiryTrackerOptions<string>>) {
  const expiries: string[] = [];
  const timers = new Set<{ readonly atMs: number; readonly run: () => void }>();
  let nowMs = 0;
  const at = (atMs: number, run: () => void): { cancel(): void } => {
    const timer = { atMs, run };
    timers.add(timer);
    return { cancel: () => void timers.delete(timer) };
  };
  const onExpired = (id: string): void => {
    expiries.push(`${id}@${nowMs}`);
    options.onExpired?.(id);
  };
  const tracker = new ExpiryTracker<string>({ ...options, clock: { now: () => nowMs, at }, onExpired });
  const run = (untilMs: number): string[] => {
    for (;;) {
      const [next] = [...timers].toSorted((a, b) => a.atMs - b.atMs);
      nowMs = Math.max(nowMs, Math.min(next?.atMs ?? untilMs, untilMs));
      if (next === undefined || next.atMs > untilMs) return expiries.splice(0);
      timers.delete(next);
      next.run();
    }
  };
  return { tracker, run, timers, stallUntil: (ms: number) => void (nowMs = ms) };
}

describe.each([undefined, 50])('with checkIntervalMs %s', (checkIntervalMs) => {
  test('an expiry is repeated until the id is tracked again or forgotten, and then no timer is left', () => {
    const { tracker, run, timers } = setup({ checkIntervalMs });
    expect(tracker.renew('a')).toBe(false);
    tracker.track('a', 500);
    run(250);
    expect([tracker.suspicion('a'), tracker.renew('a')]).toEqual([0.5, true]);
    expect(run(2000)).toEqual(['a@750', 'a@1750']);
    expect([tracker.suspicion('a'), tracker.renew('a')]).toEqual([1, false]);
    tracker.track('a', 3000);
    expect(run(5000)).toEqual(['a@5000']);
    tracker.forget('a');
    expect([run(9000), timers.size, tracker.suspicion('a')]).toEqual([[], 0, undefined]);
  });

  test('repetitions back off to 8 s while nothing is applied', () => {
    const { tracker, run } = setup({ checkIntervalMs });
    tracker.track('a', 500);
    expect(run(25_000)).toEqual(['a@500', 'a@1500', 'a@3500', 'a@7500', 'a@15500', 'a@23500']);
  });

  test('a queue that moves gets no repetitions, and what it has lost is repeated a second after its end', () => {
    const { tracker, run } = setup({ checkIntervalMs });
    const ids = Array.from({ length: 100 }, (_, i) => `id${i}`);
    for (const id of [...ids, 'lost']) tracker.track(id, 500);
    expect(run(500)).toHaveLength(101);
    for (const [i, id] of ids.entries()) {
      expect(run(600 + 100 * i)).toEqual([]);
      tracker.forget(id);
    }
    expect(run(12_000)).toEqual(['lost@11500']);
  });

  test('an expiry that later ones overtake is repeated, although the queue moves', () => {
    const { tracker, run } = setup({ checkIntervalMs });
    tracker.track('lost', 500);
    const lines = [];
    for (let i = 0; i < 14; i++) {
      tracker.track(`id${i}`, 100);
      lines.push(...run(200 * (i + 1)));
      tracker.forget(`id${i}`);
    }
    expect(lines.filter((line) => line.startsWith('lost'))).toEqual(['lost@500', 'lost@1500', 'lost@2500']);
  });

  test('adoption skips what was deleted, declined or tracked meanwhile', () => {
    const { tracker, run } = setup({ checkIntervalMs, maxAdoptionsPerTurn: 1, onExpired: (id) => tracker.forget(id) });
    const items = new Set(['declined', 'deleted', 'tracked', 'adopted']);
    tracker.adopt(items, (id) => (id === 'declined' ? undefined : [id, 500]));
    items.delete('deleted');
    tracker.track('tracked', 2000);
    expect(run(5000)).toEqual([`adopted@${500 + 3 * (checkIntervalMs ?? 0)}`, 'tracked@2000']);
  });

  test('a mass expiry is reported in batches, without the ids that are forgotten on the way', () => {
    const { tracker, run } = setup({ checkIntervalMs, maxExpiriesPerCheck: 2, onExpired: () => tracker.forget('b') });
    for (const [i, id] of ['a', 'b', 'c'].entries()) tracker.track(id, 100 + i / 10);
    const times = run(500).map((line) => line.split('@'));
    expect(times.map(([id]) => id)).toEqual(['a', 'c']);
    expect(Number(times[1]?.[1]) - Number(times[0]?.[1])).toBe(checkIntervalMs ?? 5);
  });

  test('a stall extends the deadlines, unless maxStallExtensions is 0', () => {
    const expiriesAfterStall = (maxStallExtensions: number): string[] => {
      const { tracker, run, stallUntil } = setup({ checkIntervalMs, maxStallExtensions });
      tracker.track('a', 500);
      stallUntil(3000);
      return run(3000);
    };
    expect([expiriesAfterStall(3), expiriesAfterStall(0)]).toEqual([[], ['a@3000']]);
  });

  test('nothing is adopted or reported after stop', () => {
    const { tracker, run } = setup({ checkIntervalMs, maxAdoptionsPerTurn: 1 });
    tracker.adopt(['a', 'b'], (id) => [id, 100]);
    tracker.stop();
    tracker.track('c', 100);
    expect([run(5000), tracker.suspicion('b')]).toEqual([[], undefined]);
  });
});

test('one check reports no more than maxExpiriesPerCheck', () => {
  const { tracker, run } = setup({ maxExpiriesPerCheck: 2 });
  for (const id of 'abcde') tracker.track(id, 100);
  expect(run(500).map((line) => line.slice(2))).toEqual(['100', '100', '105', '105', '110']);
});

describe.each([undefined, 50])('maxPendingExpiries, with checkIntervalMs %s', (checkIntervalMs) => {
  const ids = (expiries: string[]) => expiries.map((line) => line[0]).join('');
  const massExpiry = () => {
    const setUp = setup({ checkIntervalMs, maxPendingExpiries: 2 });
    for (const [at, id] of ['a', 'b', 'c', 'd', 'e'].entries()) setUp.tracker.track(id, 90 + at);
    return setUp;
  };

  test('further expiries wait until earlier ones are applied or renewed', () => {
    const { tracker, run } = massExpiry();
    expect(ids(run(300))).toBe('ab');
    tracker.forget('a');
    expect(ids(run(400))).toBe('c');
    tracker.track('b', 10_000);
    tracker.forget('c');
    expect(ids(run(500))).toBe('de');
  });

  test('lost expiries are repeated while others wait', () => {
    const { tracker, run } = massExpiry();
    expect(ids(run(1500))).toBe('abab');
    for (const id of 'ab') tracker.forget(id);
    expect(ids(run(1600))).toBe('cd');
  });

  test('an id that is renewed while it waits is not reported', () => {
    const { tracker, run } = massExpiry();
    run(300);
    tracker.track('c', 10_000);
    for (const id of 'ab') tracker.forget(id);
    expect(ids(run(400))).toBe('de');
  });
});

test('invalid options are refused', () => {
  expect(() => setup({ maxPendingExpiries: 0 })).toThrow(/E_USAGE.*maxPendingExpiries is 0/u);
  expect(() => setup({ maxExpiriesPerCheck: 0 })).toThrow(/E_USAGE.*maxExpiriesPerCheck is 0/u);
});
