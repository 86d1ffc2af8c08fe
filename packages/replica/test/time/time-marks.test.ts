import { expect, test } from 'vitest';
import { TimeMarks } from '../../src/time/time-marks.ts';

test.each([20_000, 3_600_000])('marks of entries %i ms apart stay small, and give ages that are a little too low', (stepMs) => {
  const [written, marks, last] = [new TimeMarks(), new TimeMarks(), 30_000];
  for (let value = 1; value <= last; value++) written.advance(value - 1, value * stepMs);
  expect(written.encode()).toHaveLength(2056);
  marks.restore(written.encode());
  for (let back = 1; back < last; back = Math.ceil(back * 1.05)) {
    const lostMs = back * stepMs - marks.ageMs(last - back, last * stepMs);
    expect(lostMs).toBeGreaterThanOrEqual(0);
    expect(lostMs).toBeLessThanOrEqual(Math.max(30_000, (back * stepMs) / 4));
    expect(marks.valueAt((last - back) * stepMs, last)).toBeLessThanOrEqual(last - back);
  }
  expect(marks.valueAt(last * stepMs, last)).toBe(last);
});
