import { expect, test } from 'vitest';
import { Lateness } from '../../src/user-code/lateness.ts';

test.each([[[10, 20, 4, 500]], [[500, 4, 10, 20]], [[20, 500, 10, 4]]])(
  'after work that took %j ms, the margin is 1.5 times the second longest',
  (durationsMs) => {
    const lateness = new Lateness(1000);
    lateness.observe(true, 0);
    for (const ms of durationsMs) lateness.took(ms);
    expect([969, 970].map((now) => lateness.isLate(1000, now))).toEqual([false, true]);
  },
);
