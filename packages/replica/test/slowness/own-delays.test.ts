import { expect, test } from 'vitest';
import { OwnDelays } from '../../src/slowness/own-delays.ts';

const quiet = { lagMs: 0, writeMs: undefined, roundTrip: undefined, callsPerSecond: 0, clientsShare: 0 };

/** Each stage is a number of periods, and how they differ from a quiet one. */
function after(...stages: [number, { lagMs?: number; [key: string]: unknown }][]): OwnDelays {
  const own = new OwnDelays();
  let now = 0;
  for (const [periods, period] of stages)
    for (let i = 0; i < periods; i++) own.add((now += 1000), { ...quiet, ownLagMs: period.lagMs ?? 0, ...period });
  return own;
}

test.each([
  ['event-loop', { lagMs: 41 }, 10],
  ['disk', { writeMs: 31 }, 10],
  ['link', { roundTrip: { ms: 26, isUnusual: true } }, 10],
] as const)('%s counts from six of eight periods on, above a margin and a multiple of the peer', (cause, period, peerMs) => {
  const well = { writeMs: 1, roundTrip: { ms: 1, isUnusual: false } };
  expect([5, 6].map((periods) => after([periods, period]).exceeds(cause, peerMs))).toEqual([false, true]);
  expect([2, 3].map((periods) => after([8, period], [periods, well]).exceeds(cause, peerMs))).toEqual([true, false]);
  expect([peerMs + 1, Number.NaN].map((ms) => after([8, period]).exceeds(cause, ms))).toEqual([false, false]);
  // Peers learn of a delay well before it counts.
  expect([2, 3].map((periods) => after([8, well], [periods, period]).announced()[cause] > 20)).toEqual([false, true]);
});

test('an idle disk is judged by its last writes for a while', () => {
  const idle = [14, 20].map((periods) => after([8, { writeMs: 100 }], [periods, {}]));
  expect(idle.map((own) => [own.exceeds('disk', 1), own.announced().disk])).toEqual([
    [true, 100],
    [false, Number.NaN],
  ]);
});

test('the wait for the event loop is not blamed on the disk or the link', () => {
  const own = after([8, { lagMs: 40, writeMs: 100, roundTrip: { ms: 100, isUnusual: true } }]);
  expect([own.exceeds('disk', 1), own.exceeds('link', 1)]).toEqual([false, false]);
});

test.each([
  ['a load that is new', { callsPerSecond: 10 }, 20_000, false],
  ['a load that has grown', { callsPerSecond: 10_000 }, 13_000, false],
  ['a load that has always lagged', { callsPerSecond: 20_000, lagMs: 5 }, 20_000, false],
  ['a light load', {}, 100, true],
  ['a load that was served without lag', { callsPerSecond: 10_000, lagMs: 4 }, 12_000, true],
  ['a load that has collapsed', { callsPerSecond: 20_000, lagMs: 30 }, 6000, true],
])('lag under %s', (_, before, callsPerSecond, isSlow) => {
  expect(after([8, before], [8, { lagMs: 40, callsPerSecond }]).exceeds('event-loop', 1)).toBe(isSlow);
});

test('a load that was served long ago explains a lag again', () => {
  const own = after([1, { callsPerSecond: 10_000 }], [3000, {}], [8, { lagMs: 40, callsPerSecond: 5000 }]);
  expect(own.exceeds('event-loop', 1)).toBe(false);
});
