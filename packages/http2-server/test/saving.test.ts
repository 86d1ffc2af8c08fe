import { expect, test, vi } from 'vitest';
import { okHeaders } from './harness/exchange.ts';
import { frame, pattern, ping, Setting, windowUpdate } from './harness/frames.ts';
import { retainedBytes } from './harness/retained-bytes.ts';
import { startTestServer, useFakeClock } from './harness/rig.ts';

useFakeClock();

test('the acknowledgement of a ping after DATA follows the next response, or is sent alone after the delay', async () => {
  const client = await startTestServer({ pingDelayMs: 100 }).connect();
  await client.send(client.request('/echo', 'a'));
  await client.send(ping);
  expect(client.all('ping')).toHaveLength(0);
  await client.send(client.request('/echo', 'b'));
  expect(client.frames.slice(-3).map(({ type }) => type)).toEqual(['data', 'headers', 'ping']);
  vi.advanceTimersByTime(50);
  await client.send(ping);
  vi.advanceTimersByTime(99);
  await client.settle();
  expect(client.all('ping')).toHaveLength(1);
  vi.advanceTimersByTime(1);
  await client.settle();
  expect(client.all('ping')).toHaveLength(2);
});

const probe = frame('ping', 0, Uint8Array.of(2, 4, 16, 16, 9, 14, 7, 7));

async function clientWithProbe(first = probe) {
  const client = await startTestServer({ pingDelayMs: 100 }).connect();
  await client.send(client.request('/echo', 'a'));
  await client.send(first);
  return client;
}

test("the acknowledgement of grpc-go's probe waits for 16 KiB of responses", async () => {
  const client = await clientWithProbe();
  for (let i = 0; i < 3; i++) await client.send(client.request('/echo', 'x'.repeat(5000)));
  expect(client.all('ping')).toHaveLength(0);
  await client.send(client.request('/echo', 'x'.repeat(5000)));
  expect(client.all('ping')).toHaveLength(1);
  expect(client.frames.at(-1)?.type).toBe('ping');
});

test('it is sent alone after 20 times the delay, also if an earlier ping had a shorter one', async () => {
  const client = await clientWithProbe(ping);
  await client.send(client.request('/echo', 'b'));
  await client.send(probe);
  vi.advanceTimersByTime(1999);
  await client.settle();
  expect(client.all('ping')).toHaveLength(1);
  vi.advanceTimersByTime(1);
  await client.settle();
  expect(client.all('ping')).toHaveLength(2);
});

test('a keep-alive ping does not wait behind a probe', async () => {
  const client = await clientWithProbe();
  await client.send(client.request('/echo', 'b'));
  await client.send(ping);
  expect(client.all('ping')).toHaveLength(2);
});

test.for([0, 7])('a ping that differs from the probe in byte %i follows the next response', async (position) => {
  const client = await clientWithProbe(Buffer.from(probe).fill(0, 9 + position, 10 + position));
  await client.send(client.request('/echo', 'b'));
  expect(client.all('ping')).toHaveLength(1);
});

test('no other reply to a ping waits', async () => {
  const client = await startTestServer({ pingDelayMs: 100 }).connect();
  await client.send(ping);
  expect(client.all('ping')).toHaveLength(1);
  await client.send(client.request('/echo', 'a'));
  await client.send(ping, ping);
  expect(client.all('ping')).toHaveLength(3);
});

test('short chunks that wait for window are merged, and keep their order among long ones', async () => {
  const rig = startTestServer();
  const client = await rig.connect([Setting.window, 100]);
  await client.send(client.request('/wait'));
  const { stream } = client.last;
  const whole = pattern(40_000);
  const bytesBefore = retainedBytes(rig.server);
  stream.respond(okHeaders);
  for (let at = 0, count = 1; at < whole.length; count++) {
    const length = count % 5000 === 0 ? 9000 : 1;
    stream.write(whole.subarray(at, (at += length)));
    if (count % 200 === 0) await client.settle();
  }
  expect(retainedBytes(rig.server) - bytesBefore).toBeLessThan(1.2 * whole.length);
  await client.send(windowUpdate(1, whole.length));
  expect(client.answer(1).body.equals(whole)).toBe(true);
});
