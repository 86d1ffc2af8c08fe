import { expect, it } from 'vitest';
import { LoadDriver } from '../../src/measure/load/load-driver.ts';
import type { LoadPlan } from '../../src/measure/load/load-plan.ts';
import type { Target } from '../../src/measure/load/target.ts';
import { mergeLatencies } from '../../src/measure/merge-latencies.ts';
import type { Workload } from '../../src/measure/workload/workload.ts';

/** Creates a driver, by default with an open loop of 20 000 operations a second. */
function driverOf(bodyBytes: number, send: Target['send'], changes: Partial<LoadPlan> = {}): LoadDriver {
  const plan = {
    sizes: { keyBytes: 1, valueBytes: 1, keys: 1 },
    loop: { kind: 'open', ratePerSecond: 20_000, arrivals: 'uniform' },
    connection: { kind: 'grpc', endpoints: [], connections: 1 },
    warmUp: { windowSeconds: 0.01, windows: 2, slopeLimit: 0.1, mostSeconds: 0 },
    timeoutMs: 0,
    seed: 1,
    ...changes,
  } as unknown as LoadPlan;
  const operation = { body: new Uint8Array(bodyBytes), isRead: false };
  const workload = { prepare: () => [], operation: () => operation } as unknown as Workload;
  return new LoadDriver(plan, workload, { send });
}

async function measure(bodyBytes: number, send: Target['send'], until: () => boolean) {
  const driver = driverOf(bodyBytes, send);
  try {
    await driver.warmUp();
    await expect.poll(until).toBe(true);
    return await driver.measure(0.02);
  } finally {
    await driver.pause();
  }
}

it.each([
  { kind: 'closed', inFlight: 4 },
  { kind: 'open', ratePerSecond: 50, arrivals: 'uniform', chosen: '' },
] as const)('prolongs a turn of the $kind loop until an operation succeeds, and leaves nothing in flight', async (loop) => {
  let inFlight = 0;
  const send: Target['send'] = (_, done) => {
    inFlight++;
    setTimeout(() => {
      inFlight--;
      done('succeeded');
    }, 20);
  };
  const driver = driverOf(1, send, { loop, timeoutMs: 60_000 });
  for (let turn = 0; turn < 2; turn++) {
    expect((await driver.turn(0.001)).succeeded).toBeGreaterThan(0);
    expect(inFlight).toBe(0);
  }
});

it('leaves failed operations out of the latencies', async () => {
  let sent = 0;
  const send: Target['send'] = (_, done) => void setImmediate(done, ++sent % 2 === 0 ? 'succeeded' : 'failed');
  const { succeeded, failed, latency } = await measure(1, send, () => sent > 0);
  expect(failed).toBeGreaterThan(0);
  expect(mergeLatencies([latency]).count).toBe(succeeded);
});

it('drops arrivals as failed once 256 MiB wait for a cluster that does not answer', async () => {
  let sent = 0;
  const measured = await measure(
    2 ** 20,
    () => void sent++,
    () => sent >= 256,
  );
  expect(sent).toBe(256);
  expect(measured.intended).toBeGreaterThan(0);
  expect(measured).toMatchObject({ failed: measured.intended, dropped: measured.intended });
});

it('reads responses even if sending is slower than the schedule', async () => {
  let [sent, answered] = [0, 0];
  let sentBeforeAnswer: number | undefined;
  const send: Target['send'] = (_, done) => {
    sent++;
    // Until the first response, each operation takes as long as two arrivals.
    const untilMs = answered === 0 && sent < 20_000 ? performance.now() + 0.1 : 0;
    while (performance.now() < untilMs);
    setImmediate(() => {
      sentBeforeAnswer ??= sent;
      answered++;
      done('succeeded');
    });
  };
  await measure(1, send, () => answered > 0);
  expect(sentBeforeAnswer).toBeLessThan(20_000);
});
