import { expect, test } from 'vitest';
import { writeFigures } from '../../src/studies/faults/write-figures.ts';

const window = { fromMs: 1000, toMs: 11_000, endMs: 14_000 };
/** One write every 100 ms, which ends when the function says. */
const writes = (endOf: (sentMs: number) => number | null) =>
  Array.from({ length: 139 }, (_, i) => ({ sentMs: 100 * i, endedMs: endOf(100 * i) }));

test('the time between two writes is no pause', () => {
  const healthy = writes((sentMs) => sentMs + 5);
  expect(writeFigures(healthy, window)).toEqual({ availability: 1, pauseMs: 5, p99Ms: 5, operationsPerSecond: 10 });
});

test('an outage counts from the first write that waits, and only while the fault lasts', () => {
  const outage = (fromMs: number, toMs: number) => writes((sentMs) => (sentMs >= fromMs && sentMs < toMs ? toMs : sentMs + 5));
  expect(writeFigures(outage(2000, 4000), window)).toMatchObject({ availability: 0.8, pauseMs: 2000, operationsPerSecond: 8 });
  expect(writeFigures(outage(6000, 13_000), window)).toMatchObject({ availability: 0.5, pauseMs: 7000 });
  expect(writeFigures(outage(2000, 2400), window)).toMatchObject({ availability: 1, pauseMs: 400 });
});

test('writes that never succeed wait until the run ends', () => {
  const stalled = writes((sentMs) => (sentMs < 1000 ? sentMs + 5 : null));
  expect(writeFigures(stalled, window)).toMatchObject({ availability: 0, pauseMs: 13_000 });
});

test('reads that go on count for the throughput, but hide no pause of the writes', () => {
  const mixed = writes((sentMs) => (sentMs % 200 === 0 ? null : sentMs + 5)).map((one) => ({
    ...one,
    isRead: one.endedMs !== null,
  }));
  expect(writeFigures(mixed, window)).toMatchObject({ availability: 0, operationsPerSecond: 5 });
});
