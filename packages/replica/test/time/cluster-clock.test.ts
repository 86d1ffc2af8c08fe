import { expect, test } from 'vitest';
import { ClusterClock } from '../../src/time/cluster-clock.ts';

const following = { role: 'follower', leader: 2, settled: false } as const;
const settling = { role: 'leader', leader: 1, settled: false } as const;
const leading = { ...settling, settled: true };

/** Returns a clock that applied the stamp 5000 at time 0, and was elected after `quietMs`. */
function elected(quietMs: number) {
  const applied = { ordinal: 1, clusterMs: 5000 };
  const clock = new ClusterClock(applied);
  clock.roleChanged(following, 0);
  clock.roleChanged({ ...following, leader: undefined }, quietMs);
  clock.roleChanged(settling, 90_000);
  return { applied, clock };
}

test('a new leader continues with the time for which it has known a leader', () => {
  const { clock } = elected(8000);
  expect(clock.holdsCommands()).toBe(true);
  clock.roleChanged(leading, 100_000);
  expect([clock.holdsCommands(), clock.stamp(100_250.7)]).toEqual([false, 13_250]);
});

test('it counts from an inherited entry, even if that shows less time', () => {
  const { applied, clock } = elected(8000);
  Object.assign(applied, { ordinal: 2, clusterMs: 5100 });
  clock.roleChanged(leading, 100_000);
  expect(clock.stamp(100_001)).toBe(5101);
});

test('it does not jump after a stamp that it gave while it was unsettled', () => {
  const { clock } = elected(2000);
  expect([clock.holdsCommands(), clock.stamp(99_999)]).toEqual([false, 5000]);
  clock.offer({ ordinal: 1, clusterMs: 60_000 }, 99_999);
  clock.roleChanged(leading, 100_000);
  expect(clock.stamp(100_001)).toBe(5001);
});

test.each([
  [1, 5000],
  [2, 60_000],
  [3, 5000],
])('a reading after entry 2 counts only there: at entry %i the time is %i', (ordinal, expected) => {
  const { applied, clock } = elected(0);
  clock.offer({ ordinal: 2, clusterMs: 60_000 }, 90_000);
  applied.ordinal = ordinal;
  clock.roleChanged(leading, 100_000);
  expect(clock.stamp(100_000)).toBe(expected);
});
