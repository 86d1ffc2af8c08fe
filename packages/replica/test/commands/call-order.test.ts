import { expect, test } from 'vitest';
import { CallOrder } from '../../src/commands/call-order.ts';

const call = (origin: number, sequence: number, incarnation = 1) => ({ origin, incarnation, sequence });

test("the leader puts off a follower's later calls until the follower goes back or restarts", () => {
  const order = new CallOrder({ options: { self: 1 } } as never);
  for (const origin of [1, 2, 3]) order.putOff(call(origin, 5));
  expect([1, 2, 3, 4].map((origin) => order.wouldOvertake(call(origin, 6)))).toEqual([false, true, true, false]);
  expect([call(2, 5), call(2, 6), call(3, 6, 2)].filter((one) => order.wouldOvertake(one))).toEqual([]);
});
