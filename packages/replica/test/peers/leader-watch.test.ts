import { expect, test } from 'vitest';
import { LeaderWatch } from '../../src/peers/leader-watch.ts';
import type { ReplicaContext } from '../../src/replica-context.ts';

const lost = [{ type: 'suspect', peer: 2, lost: true }];

/** The watch of member 1, which follows member 2 since time 0. */
function watching() {
  const inputs: unknown[] = [];
  const member = {
    options: { self: 1 },
    protocols: { core: { electionTimeoutMs: 1000 } },
    wakeControl() {},
    role: { leader: 2 },
    step: (input: unknown) => inputs.push(input),
  };
  const watch = new LeaderWatch(member as unknown as ReplicaContext<never>);
  watch.proceed(0);
  return { watch, inputs };
}

test('a leader is lost once, after 1.25 election timeouts without a frame of its own', () => {
  const { watch, inputs } = watching();
  watch.onFrame(2);
  watch.proceed(500);
  watch.onFrame(3);
  watch.proceed(1749);
  expect(inputs).toEqual([]);
  for (const now of [1750, 1751, 3000]) watch.proceed(now);
  expect(inputs).toEqual(lost);
});

test('a process that was paused does not blame its leader', () => {
  const { watch, inputs } = watching();
  watch.proceed(5000);
  expect([inputs, watch.deadlineMs]).toEqual([[], 6250]);
});

test('a reconnect of the leader is not a loss, but a restart is', () => {
  const { watch, inputs } = watching();
  watch.onHello(2, 7);
  watch.onHello(2, 7);
  watch.reportLost(3);
  expect(inputs).toEqual([]);
  watch.onHello(2, 8);
  expect(inputs).toEqual(lost);
});
